package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ManualClock;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sidecar registration and exposed checks (semantics.md 5.13). */
class SidecarsTest {

    private static final SidecarSettings SETTINGS =
            new SidecarSettings(new PortRange(100, 101), new PortRange(200, 202), false, false);

    private final LocalState state = new LocalState();
    private final Registrar registrar = new Registrar(
            new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of(), null),
            state,
            new FakeRunners(),
            DefinitionStore.NONE,
            () -> Reply.of(Done.DONE),
            SETTINGS,
            new ManualClock());

    private void register(String json) {
        registrar
                .registerService(ServiceRulesTest.service(json.replace('\'', '"')), "caller", Origin.API, false)
                .whenDone(_ -> {});
    }

    private LocalService sidecar(String service) {
        return Objects.requireNonNull(state.snapshot().service(Sidecars.id(service)));
    }

    private static ServiceDefinition configured(String name, Map<String, ?> sidecar) {
        return ConfiguredDefinitions.service(Map.of("name", name, "connect", Map.of("sidecar_service", sidecar)));
    }

    @Test
    void keepsItsPortAndRegistersNothingWhenNoneIsLeft() {
        for (String name : List.of("a", "b", "a")) {
            register("{'Name':'" + name + "','Connect':{'SidecarService':{}}}");
        }
        assertThat(List.of(sidecar("a").service().port(), sidecar("b").service().port()))
                .containsExactly(100, 101);
        assertThatThrownBy(() -> register("{'Name':'c','Connect':{'SidecarService':{}}}"))
                .hasMessage("no port provided for sidecar_service and none left in the configured range [100, 101]");
        assertThat(state.snapshot().service("c")).isNull();
    }

    @Test
    void usesItsOwnTokenOrTheCallers() {
        register("{'Name':'a','Connect':{'SidecarService':{}}}");
        register("{'Name':'b','Connect':{'SidecarService':{'Token':'own'}}}");
        assertThat(List.of(sidecar("a").token(), sidecar("b").token())).containsExactly("caller", "own");
        assertThat(state.snapshot().checksOf("b-sidecar-proxy"))
                .extracting(LocalCheck::token)
                .containsExactly("own", "own");
    }

    @Test
    void remainsASidecarAfterARestart(@TempDir Path directory) {
        register("{'Name':'a','Connect':{'SidecarService':{}}}");
        try (FileStore store = new FileStore(directory)) {
            store.write(List.of(new StoreChange.PutService(sidecar("a")))).whenDone(_ -> {});
        }
        try (FileStore store = new FileStore(directory)) {
            assertThat(store.load().services()).containsExactly(sidecar("a"));
        }
    }

    @Test
    void aConfiguredSidecarAvoidsPersistedPortsAndFollowsReloads() {
        LocalService persisted =
                new LocalService(new NodeServiceBuilder().id("old").port(100).build(), "", Origin.API);
        registrar.start(
                new StoredDefinitions(List.of(persisted), List.of(), List.of(), List.of()),
                List.of(configured("a", Map.of())),
                List.of(),
                List.of(),
                0);
        assertThat(sidecar("a").service().port()).isEqualTo(101);

        registrar
                .reconfigure(List.of(configured("a", Map.of("check", Map.of("id", "alive", "ttl", "1m")))), List.of())
                .whenDone(_ -> {});
        assertThat(sidecar("a").service().port()).isEqualTo(101);
        assertThat(state.snapshot().checks()).containsOnlyKeys("alive");

        registrar.reconfigure(List.of(), List.of()).whenDone(_ -> {});
        assertThat(state.snapshot().services()).containsOnlyKeys("old");
    }

    @Test
    void exposedChecksRunThroughTheProxyUntilItIsRemoved() {
        state.listen(new ExposedPorts(state, SETTINGS.exposePorts()));
        List<Optional<LocalProxy>> seen = new ArrayList<>();
        new LocalProxies(state, () -> "").watch("a-sidecar-proxy", seen::add);
        String definition = """
            {'Name':'a','Checks':[{'HTTP':'http://u:p@[::1]:81/up?x=1','Interval':'1s'},
             {'GRPC':'localhost:82/api','Interval':'1s'},{'TTL':'1m'}],
             'Connect':{'SidecarService':{'Address':'10.0.0.1','Proxy':{'Expose':{'Checks':true,
             'Paths':[{'Path':'/metrics','ListenerPort':200}]}}}}}\
            """;
        register(definition);
        int reports = seen.size();
        register(definition);

        assertThat(seen).hasSize(reports);
        assertThat(seen.getLast().orElseThrow().checkPaths())
                .containsExactly(
                        new ExposePath(201, "/up", 81, "http", true),
                        new ExposePath(202, "/grpc.health.v1.Health/Check", 82, "http2", true));
        assertThat(targets()).containsExactly("http://u:p@10.0.0.1:201/up?x=1", "10.0.0.1:202/api", "");

        Objects.requireNonNull(registrar.deregisterService("a-sidecar-proxy")).whenDone(_ -> {});
        assertThat(seen.getLast()).isEmpty();
        assertThat(targets()).containsExactly("http://u:p@[::1]:81/up?x=1", "localhost:82/api", "");
        assertThat(state.snapshot().checks().values())
                .allMatch(check -> check.check().exposedPort() == 0);
    }

    private List<String> targets() {
        return state.snapshot().checksOf("a").stream()
                .map(check -> ExposedCheck.route(state.snapshot(), check).probe())
                .map(probe -> probe.http() + probe.grpc())
                .toList();
    }
}

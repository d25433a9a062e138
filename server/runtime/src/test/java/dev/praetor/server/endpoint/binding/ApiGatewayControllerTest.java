package dev.praetor.server.endpoint.binding;

import static dev.praetor.base.Lists.orEmpty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.build.Seed;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.RecordingLookup;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.Condition;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.TestServer;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.gateway.ListGatewayServices;
import dev.praetor.state.table.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiGatewayControllerTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void write(String kind, String name, Map<String, Object> fields) {
        Map<String, Object> entry = new HashMap<>(fields);
        entry.putAll(Map.of("Kind", kind, "Name", name));
        server.call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(EntryReader.read(entry)));
    }

    private void delete(String kind, String name) {
        server.call(
                ConfigMethods.DELETE,
                new ConfigEntryRequest(
                        "",
                        ConfigEntryRequest.DELETE,
                        EntryReader.read(Map.of("Kind", kind, "Name", name)),
                        TestServer.NO_TOKEN));
    }

    private void gateway(Map<String, Object> listener) {
        Map<String, Object> fields = new HashMap<>(Map.of("Name", "main", "Port", 80L));
        fields.putAll(listener);
        write("api-gateway", "edge", Map.of("Listeners", List.of(fields)));
    }

    private void httpRoute(String name, String host, String... services) {
        write(
                "http-route",
                name,
                Map.of(
                        "Parents",
                        List.of(Map.of("Name", "edge")),
                        "Hostnames",
                        List.of(host),
                        "Rules",
                        List.of(Map.of(
                                "Services",
                                Stream.of(services)
                                        .map(service -> Map.of("Name", service))
                                        .toList()))));
    }

    private void tcpRoute(String name) {
        write(
                "tcp-route",
                name,
                Map.of("Parents", List.of(Map.of("Name", "edge")), "Services", List.of(Map.of("Name", "db"))));
    }

    private @Nullable ConfigEntry entry(String kind, String name) {
        server.advance(Duration.ZERO);
        return FindEntries.get(server.node.consensus().snapshot(), kind, name);
    }

    private List<String> reasons(String kind, String name) {
        ControlledEntry entry = (ControlledEntry) Objects.requireNonNull(entry(kind, name));
        return orEmpty(entry.status().conditions()).stream()
                .map(Condition::reason)
                .toList();
    }

    private List<String> boundRoutes() {
        BoundAPIGatewayConfigEntry bound =
                (BoundAPIGatewayConfigEntry) Objects.requireNonNull(entry("bound-api-gateway", "edge"));
        return orEmpty(orEmpty(bound.listeners()).getFirst().routes()).stream()
                .map(ResourceReference::name)
                .toList();
    }

    @Test
    void aBadRouteFailsAloneAndBindsOnceItsServiceIsFixed() {
        write("service-defaults", "web", Map.of("Protocol", "http"));
        gateway(Map.of("Protocol", "http", "Hostname", "*.example"));
        httpRoute("good", "a.example", "web");
        httpRoute("bad", "b.example", "raw", "web");
        httpRoute("foreign", "notexample", "web");

        assertThat(boundRoutes()).containsExactly("good");
        assertThat(reasons("http-route", "bad")).containsExactly("InvalidDiscoveryChain", "FailedToBind");
        assertThat(reasons("http-route", "foreign")).containsExactly("Accepted", "FailedToBind");

        write("service-defaults", "raw", Map.of("Protocol", "http"));
        assertThat(boundRoutes()).containsExactly("bad", "good");
    }

    @Test
    void aGrpcServiceNeedsAnHttp2Listener() {
        write("service-defaults", "rpc", Map.of("Protocol", "grpc"));
        write("service-defaults", "web", Map.of("Protocol", "http"));
        gateway(Map.of("Protocol", "http"));
        httpRoute("rpc", "a.example", "rpc");
        httpRoute("web", "b.example", "web");
        assertThat(boundRoutes()).containsExactly("web");

        gateway(Map.of("Protocol", "grpc"));

        assertThat(boundRoutes()).containsExactly("rpc", "web");
    }

    @Test
    void aTerminatingGatewayDoesNotGetTheServicesOfAnApiGatewayWithItsName() {
        gateway(Map.of("Protocol", "tcp"));
        tcpRoute("db");
        assertThat(linkedServices()).containsExactly("db");

        write("terminating-gateway", "edge", Map.of("Services", List.of(Map.of("Name", "billing"))));

        assertThat(linkedServices()).containsExactly("billing");
    }

    private List<String> linkedServices() {
        server.advance(Duration.ZERO);
        return new ListGatewayServices("edge")
                .run(server.node.consensus().snapshot()).value().stream()
                        .map(link -> link.service().name())
                        .toList();
    }

    /** Otherwise the status would change the index between a client's read and its check-and-set. */
    @Test
    void aReadThatFollowsAWriteReturnsTheFinalIndex() {
        ConfigEntry route = EntryReader.read(Map.of("Kind", "http-route", "Name", "web"));
        ConfigEntryQuery query = new ConfigEntryQuery("http-route", "web", "", TestServer.DEFAULT);
        List<ConfigEntry> read = new ArrayList<>();

        server.withoutInterruption(() -> server.node
                .router()
                .call(ConfigMethods.APPLY, ConfigBatchRequest.upsert(route), Caller.SELF)
                .whenDone(_ -> {
                    server.node
                            .router()
                            .call(ConfigMethods.GET, query, Caller.SELF)
                            .map(response -> read.add(response.value().entry()))
                            .whenDone(_ -> {});
                    server.node
                            .router()
                            .call(ConfigMethods.LIST, query, Caller.SELF)
                            .map(response -> read.addAll(response.value().entries()))
                            .whenDone(_ -> {});
                }));

        assertThat(reasons("http-route", "web")).containsExactly("NoUpstreamServicesTargeted");
        assertThat(read).hasSize(2).containsOnly(entry("http-route", "web"));
    }

    @Test
    void aGatewayWithAMissingCertificateGetsNoRoutes() {
        gateway(Map.of(
                "Protocol",
                "tcp",
                "TLS",
                Map.of("Certificates", List.of(Map.of("Kind", "file-system-certificate", "Name", "cert")))));
        tcpRoute("db");
        assertThat(boundRoutes()).isEmpty();
        assertThat(reasons("api-gateway", "edge"))
                .containsExactly("InvalidCertificates", "NoConflict", "InvalidCertificateRef");

        write("file-system-certificate", "cert", Map.of("Certificate", "/c.pem", "PrivateKey", "/k.pem"));
        assertThat(boundRoutes()).containsExactly("db");
    }

    @Test
    void reportsConflictsAndCleansUpAfterDeletes() {
        gateway(Map.of("Protocol", "tcp"));
        tcpRoute("one");
        tcpRoute("two");
        assertThat(reasons("api-gateway", "edge")).contains("RouteConflict");

        delete("tcp-route", "two");
        assertThat(reasons("api-gateway", "edge")).contains("NoConflict");

        delete("api-gateway", "edge");
        assertThat(entry("bound-api-gateway", "edge")).isNull();
        assertThat(reasons("tcp-route", "one")).containsExactly("Accepted", "GatewayNotFound");
    }

    @Test
    void aChangeReadsOnlyTheRoutesThatItAffects() {
        gateway(Map.of("Protocol", "http"));
        for (String name : List.of("a", "b", "c")) {
            write("service-defaults", name, Map.of("Protocol", "http"));
            httpRoute(name, "old.example", name);
        }
        BindingPlan plan = new BindingPlan(true);
        assertThat(plan.update(settled(), Set.of(), Instant.EPOCH)).isEmpty();

        httpRoute("a", "new.example", "a");
        assertThat(namesRead(plan, "http-route", "A")).containsOnly("a");
        assertThat(namesRead(plan, "service-resolver", "b")).containsOnly("b");
        assertThat(namesRead(plan, "service-defaults", "unused")).isEmpty();
        assertThat(namesRead(plan, "service-intentions", "a")).isEmpty();
    }

    private List<String> namesRead(BindingPlan plan, String kind, String name) {
        RecordingLookup entries = new RecordingLookup(ConfigTables.lookup(settled()));
        assertThat(plan.updateRoutes(entries, Set.of(BindingPlan.id(kind, name)), Instant.EPOCH))
                .isEmpty();
        return entries.reads().stream().map(EntryId::name).toList();
    }

    private StateReader settled() {
        server.advance(Duration.ZERO);
        return server.node.consensus().snapshot();
    }

    /** A fresh plan has nothing to write exactly if the controller's incremental results equal its own. */
    @Test
    void incrementalResultsEqualAFreshPlan() {
        Random random = new Random(Seed.VALUE);
        int applied = 0;
        for (int step = 0; step < 1500; step++) {
            try {
                changeAtRandom(random);
                applied++;
            } catch (AssertionError rejected) {
                assertThat(rejected).hasCauseInstanceOf(RpcException.class).hasMessageContaining("discovery chain");
            }
            assertThat(new BindingPlan(true).update(settled(), Set.of(), Instant.EPOCH))
                    .as("step %d", step)
                    .isEmpty();
        }
        assertThat(applied).isGreaterThan(1000);
    }

    private void changeAtRandom(Random random) {
        String service = pick(random, "web", "Web", "api", "db");
        String route = pick(random, "one", "One", "two", "three");
        String protocol = pick(random, "http", "http", "tcp");
        switch (random.nextInt(14)) {
            case 0 -> gateway(Map.of("Protocol", protocol));
            case 1 ->
                gateway(Map.of(
                        "Protocol",
                        "http",
                        "Hostname",
                        "*.example",
                        "TLS",
                        Map.of("Certificates", List.of(Map.of("Kind", "file-system-certificate", "Name", "Cert")))));
            case 2 -> write("file-system-certificate", "cert", Map.of("Certificate", "/c.pem", "PrivateKey", "/k.pem"));
            case 3, 4, 5 -> httpRoute(route, pick(random, "a.example", "b.example", "other"), service);
            case 6 -> tcpRoute(route);
            case 7, 8 -> write("service-defaults", service, Map.of("Protocol", protocol));
            case 9 -> write("proxy-defaults", "global", Map.of("Config", Map.of("protocol", protocol)));
            case 10 -> write("service-resolver", service, Map.of("Redirect", Map.of("Service", "db")));
            case 11 -> delete(pick(random, "http-route", "tcp-route"), route);
            case 12 -> delete(pick(random, "service-defaults", "service-resolver"), service);
            default -> {
                if (random.nextInt(3) == 0) {
                    delete("api-gateway", "edge");
                } else {
                    delete("file-system-certificate", "cert");
                }
            }
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void anUnrelatedChangeRewritesNothing() {
        gateway(Map.of("Protocol", "tcp"));
        tcpRoute("db");
        Supplier<List<ConfigEntry>> entries = () -> Stream.of(
                        entry("api-gateway", "edge"), entry("bound-api-gateway", "edge"), entry("tcp-route", "db"))
                .map(Objects::requireNonNull)
                .toList();
        List<ConfigEntry> before = entries.get();

        write("service-defaults", "other", Map.of());

        assertThat(entries.get()).isEqualTo(before);
    }

    private void gatewayWithListeners(String name, int count) {
        write(
                "api-gateway",
                name,
                Map.of(
                        "Listeners",
                        IntStream.range(0, count)
                                .mapToObj(n -> Map.of("Name", "l" + n, "Port", 80L, "Protocol", "tcp"))
                                .toList()));
    }

    @Test
    void conditionsAbbreviateALongRouteName() {
        String name = "r".repeat(80_000);
        gatewayWithListeners("edge", 1);
        write(
                "http-route",
                name,
                Map.of(
                        "Parents",
                        IntStream.range(0, 4000)
                                .mapToObj(n -> Map.of("Name", "edge", "SectionName", "s" + n))
                                .toList()));

        ControlledEntry route = (ControlledEntry) Objects.requireNonNull(entry("http-route", name));
        assertThat(route.status().conditions())
                .hasSize(4001)
                .extracting(Condition::message)
                .contains("failed to bind route " + "r".repeat(256) + "... to gateway edge with listener 's0'");
    }

    @Test
    void anOversizedBindingIsRejectedOrFailsAlone() {
        String stored = "r".repeat(80_000);
        tcpRoute(stored);
        tcpRoute("small");
        gatewayWithListeners("edge", 100);

        assertThat(reasons("tcp-route", stored)).containsExactly("LimitExceeded");
        assertThat(boundRoutes()).containsExactly("small");
        assertThatThrownBy(() -> tcpRoute(stored + "2"))
                .hasMessageContaining("binding the route exceeds the limit of 4 MiB");
        assertThatThrownBy(() -> gatewayWithListeners(stored, 100))
                .hasMessageContaining("status exceeds the limit of 4 MiB");
        assertThat(entry("tcp-route", stored + "2")).isNull();
    }

    @Test
    void aRouteBindsOnceAFullGatewayHasRoom() {
        String name = "r".repeat(30_000);
        gatewayWithListeners("edge", 100);
        List.of("1", "2", "3").forEach(suffix -> tcpRoute(name + suffix));
        assertThat(reasons("tcp-route", name + "3")).containsExactly("LimitExceeded");

        delete("tcp-route", name + "1");
        assertThat(reasons("tcp-route", name + "3")).containsExactly("Accepted", "Bound");
    }
}

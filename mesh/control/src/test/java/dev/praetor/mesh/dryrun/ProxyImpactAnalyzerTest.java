package dev.praetor.mesh.dryrun;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.build.AllocatedBytes;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.ServiceConnect;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ProxyChange;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.model.config.batch.ResourceChange;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.server.endpoint.config.ImpactAnalyzer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.catalog.TagCounts;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProxyImpactAnalyzerTest {

    private static final String WEB = """
        node_prefix "" { policy = "read" }
        service_prefix "web" { policy = "read" }
        """;

    private static ConfigEntry protocol(String service, String protocol) {
        return new ServiceConfigEntryBuilder().name(service).protocol(protocol).build();
    }

    /** Returns a state with the entries and a proxy from web to db, stored as an agent stores it. */
    private static StateSnapshot state(ConfigEntry... entries) {
        Upstream db =
                new UpstreamBuilder().destinationName("db").localBindPort(9191).build();
        NodeService proxy = new NodeServiceBuilder()
                .kind("connect-proxy")
                .id("web-proxy")
                .service("web-proxy")
                .port(21000)
                .proxy(new ConnectProxyConfigBuilder()
                        .destinationServiceName("web")
                        .localServicePort(80)
                        .upstreams(List.of(db))
                        .build())
                .build();
        Transaction transaction =
                new Transaction(StateModules.SCHEMA.emptyState().tables());
        transaction.begin(1);
        transaction.put(
                CatalogTables.NODES,
                new NodeBuilder().node("n1").address("10.0.0.1").build());
        transaction.put(
                CatalogTables.SERVICES,
                new ServiceInstance("n1", CentralConfig.apply(EntryLookup.of(List.of(entries)), proxy)));
        Stream.of(entries).forEach(entry -> transaction.put(ConfigTables.ENTRIES, entry));
        return StateSnapshot.of(1, 0, 0, transaction.freeze());
    }

    private static ProxyImpact impact(StateSnapshot before, ConfigEntry written, Authorizer caller) {
        TrialState trial = TrialState.of(before);
        assertThat(trial.writeAll(List.of(written))).isNull();
        return new ProxyImpactAnalyzer()
                .compare(before, trial.snapshot(), new ImpactAnalyzer.Environment("dc1", "consul", true), caller);
    }

    private static Authorizer token(String rules) throws RulesException {
        return Authorizer.of(List.of(RuleSet.parse(rules)), false);
    }

    private static List<ResourceChange> changes(ProxyImpact impact) {
        return Objects.requireNonNull(impact.proxies()).stream()
                .flatMap(proxy -> Objects.requireNonNull(proxy.resources()).stream())
                .toList();
    }

    @Test
    void seesThroughTheDefaultsThatAnAgentHasMerged() {
        ProxyImpact impact = impact(state(protocol("db", "http")), protocol("db", "tcp"), Authorizer.everything());

        assertThat(changes(impact))
                .filteredOn(ResourceChange::closesConnections)
                .extracting(ResourceChange::name)
                .containsExactly("db:127.0.0.1:9191");
    }

    @Test
    void anUnrelatedEntryChangesNothing() {
        assertThat(impact(state(protocol("db", "http")), protocol("other", "grpc"), Authorizer.everything()))
                .isEqualTo(new ProxyImpact(List.of(), 1, 0));
    }

    private static ConfigEntry timeout(String service) {
        return entry("service-resolver", service, Map.of("RequestTimeout", "3s"));
    }

    private static ConfigEntry denial(String service) {
        return entry(
                "service-intentions", service, Map.of("Sources", List.of(Map.of("Name", "other", "Action", "deny"))));
    }

    @Test
    void aTrafficRuleChangesTheSidecarsThatUseIt() {
        StateSnapshot before =
                state(protocol("db", "http"), entry("service-resolver", "db", Map.of("ConnectTimeout", "5s")));

        assertThat(changes(impact(before, timeout("db"), Authorizer.everything())))
                .extracting(ResourceChange::type)
                .containsExactly("route");
        assertThat(changes(impact(before, denial("web"), Authorizer.everything())))
                .extracting(ResourceChange::type)
                .containsExactly("listener");
    }

    @Test
    void aTrafficRuleBuildsNoResourcesForOtherSidecars() {
        StateSnapshot before = state(protocol("db", "http"));
        ToLongFunction<ConfigEntry> work = written -> AllocatedBytes.by(() -> assertThat(
                        impact(before, written, Authorizer.everything()).proxies())
                .isEmpty());

        long buildingOnce = work.applyAsLong(protocol("other", "grpc"));

        assertThat(work.applyAsLong(timeout("other"))).isLessThan(buildingOnce * 2 / 3);
        assertThat(work.applyAsLong(denial("other"))).isLessThan(buildingOnce * 2 / 3);
    }

    /** Returns a state with a gateway named edge, the native services web and db, and the entries. */
    private static StateSnapshot gateway(String kind, ConfigEntry... entries) {
        Transaction transaction =
                new Transaction(StateModules.SCHEMA.emptyState().tables());
        transaction.begin(1);
        transaction.put(
                CatalogTables.NODES,
                new NodeBuilder().node("n1").address("10.0.0.1").build());
        Map.of("edge", kind, "web", "", "db", "")
                .forEach((name, itsKind) -> transaction.put(
                        CatalogTables.SERVICES,
                        new ServiceInstance(
                                "n1",
                                new NodeServiceBuilder()
                                        .kind(itsKind)
                                        .id(name)
                                        .service(name)
                                        .port(8443)
                                        .connect(new ServiceConnect(itsKind.isEmpty(), null, null))
                                        .build())));
        transaction.put(CatalogTables.SERVICE_NAMES, new ServiceSummary("db", 1, TagCounts.EMPTY));
        Stream.of(entries).forEach(entry -> transaction.put(ConfigTables.ENTRIES, entry));
        return StateSnapshot.of(1, 0, 0, transaction.freeze());
    }

    private static ConfigEntry entry(String kind, String name, Map<String, ?> fields) {
        Map<String, Object> all = new HashMap<>(fields);
        all.putAll(Map.of("Kind", kind, "Name", name));
        return EntryReader.read(all);
    }

    private static List<String> summary(ProxyImpact impact) {
        assertThat(impact.proxies()).singleElement().satisfies(proxy -> {
            assertThat(proxy.service()).isEqualTo("edge");
            assertThat(proxy.problems()).isEmpty();
        });
        return changes(impact).stream()
                .map(change -> change.change() + " " + change.type() + " "
                        + change.name().split("[.:]", -1)[0] + (change.closesConnections() ? ", closing" : ""))
                .toList();
    }

    @Test
    void bindsANewRouteToItsApiGateway() {
        ConfigEntry edge = entry(
                "api-gateway",
                "edge",
                Map.of("Listeners", List.of(Map.of("Name", "main", "Port", 80L, "Protocol", "tcp"))));
        ConfigEntry route = entry(
                "tcp-route",
                "sql",
                Map.of(
                        "Parents", List.of(Map.of("Kind", "api-gateway", "Name", "edge")),
                        "Services", List.of(Map.of("Name", "db"))));

        assertThat(summary(impact(gateway("api-gateway", edge), route, Authorizer.everything())))
                .contains("add listener db", "add cluster db");
        // The route no longer binds if its service has another protocol.
        assertThat(summary(
                        impact(gateway("api-gateway", edge, route), protocol("db", "http"), Authorizer.everything())))
                .contains("remove listener db, closing");
    }

    @Test
    void comparesIngressGateways() {
        ConfigEntry edge = entry(
                "ingress-gateway",
                "edge",
                Map.of(
                        "Listeners",
                        List.of(Map.of("Port", 80L, "Protocol", "http", "Services", List.of(Map.of("Name", "web"))))));

        assertThat(summary(impact(gateway("ingress-gateway", protocol("web", "http")), edge, Authorizer.everything())))
                .contains("add listener http", "add route 80", "add cluster web");
    }

    @Test
    void comparesTerminatingGatewaysWithoutRevealingTheirOtherServices() throws RulesException {
        ConfigEntry edge = entry(
                "terminating-gateway",
                "edge",
                Map.of("Services", List.of(Map.of("Name", "web"), Map.of("Name", "db"))));
        StateSnapshot before = gateway("terminating-gateway", edge);

        assertThat(summary(impact(before, protocol("db", "http"), Authorizer.everything())))
                .contains("update listener default, closing", "add route db");
        assertThat(impact(before, protocol("db", "http"), token(WEB + "service \"edge\" { policy = \"read\" }")))
                .isEqualTo(new ProxyImpact(List.of(), 1, 0));
    }

    @Test
    void comparesMeshGateways() {
        ConfigEntry subsets = entry(
                "service-resolver", "db", Map.of("Subsets", Map.of("v1", Map.of("Filter", "Service.Meta.v == 1"))));
        StateSnapshot before = gateway("mesh-gateway");

        assertThat(summary(impact(before, subsets, Authorizer.everything()))).contains("add cluster v1");
    }

    @Test
    void hidesProxiesAndChainsThatTheTokenCannotRead() throws RulesException {
        ConfigEntry redirect = EntryReader.read(
                Map.of("Kind", "service-resolver", "Name", "db", "Redirect", Map.of("Service", "vault")));

        assertThat(impact(state(), redirect, token("service_prefix \"\" { policy = \"read\" }"))
                        .checked())
                .isZero();
        assertThat(impact(state(), redirect, token(WEB))).isEqualTo(new ProxyImpact(List.of(), 1, 0));
        assertThat(changes(impact(state(), redirect, token(WEB + "service \"db\" { policy = \"read\" }"))))
                .anyMatch(change ->
                        change.name().startsWith("vault.") && change.change().equals("add"));
    }

    @Test
    void stopsAtItsMemoryLimit() {
        ProxyImpact impact = new ProxyImpactAnalyzer(1000)
                .compare(
                        state(),
                        state(protocol("db", "http")),
                        new ImpactAnalyzer.Environment("dc1", "consul", true),
                        Authorizer.everything());

        String problem =
                "not compared: the memory for the dry run exceeds the limit of 1000 bytes; " + HeapShare.REMEDY;
        assertThat(impact)
                .isEqualTo(new ProxyImpact(
                        List.of(new ProxyChange("n1", "web-proxy", "web", List.of(), List.of(problem))), 0, 1));
    }
}

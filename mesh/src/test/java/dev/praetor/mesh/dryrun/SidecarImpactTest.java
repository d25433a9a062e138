package dev.praetor.mesh.dryrun;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.model.config.batch.ResourceChange;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.server.endpoint.config.ImpactAnalyzer;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SidecarImpactTest {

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
        TrialState trial = new TrialState(before);
        assertThat(trial.writeAll(List.of(written))).isNull();
        return new SidecarImpact()
                .compare(before, trial.snapshot(), new ImpactAnalyzer.Environment("dc1", true), caller);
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
}

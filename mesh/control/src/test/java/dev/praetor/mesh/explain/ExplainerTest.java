package dev.praetor.mesh.explain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.catalog.UpstreamBuilder;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.connect.ConnectionExplanation;
import dev.praetor.model.connect.ConnectionStep;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ExplainerTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Upstream TO_API =
            new UpstreamBuilder().destinationName("api").localBindPort(9191).build();

    // A working connection, which each test breaks in its own way.
    private Source source = web(TO_API);
    private final List<ConfigEntry> entries = new ArrayList<>();
    private final Map<String, List<CheckServiceNode>> instances =
            new HashMap<>(Map.of("api", List.of(sidecar("api", "10.0.0.2", "passing"))));
    private final Map<String, Lookup<IndexedCheckServiceNodes>> meshGateways = new HashMap<>();
    private final Map<String, Lookup<Optional<Peering>>> peerings = new HashMap<>();
    private final Map<String, Lookup<IndexedCheckServiceNodes>> linked = new HashMap<>();
    private boolean filtered;
    private Instant rootExpiry = NOW.plus(Duration.ofDays(365));
    private Lookup<Facts.Authorization> authorization = Lookup.of(new Facts.Authorization(true, List.of()));
    private List<ProxyStatus> proxies = List.of(status("web", ProxyStatus.SYNCED), status("api", ProxyStatus.SYNCED));

    @Test
    void reportsEachLinkOfAWorkingConnection() {
        assertThat(explain().broken()).isNull();
        assertThat(explain().steps())
                .allMatch(step -> step.status().equals(ConnectionStep.OK))
                .extracting(ConnectionStep::name)
                .containsExactly("Upstream", "Routing", "Instances", "Certificates", "Intention", "Proxies", "Proxies");
    }

    @Test
    void namesTheFirstOfSeveralBrokenLinks() {
        proxies = List.of(status("web", ProxyStatus.REJECTED));
        assertThat(broken().detail()).contains("web-proxy on n1 is rejected");
        authorization = Lookup.of(new Facts.Authorization(false, List.of(intention("*", Intention.DENY))));
        assertThat(broken().detail()).isEqualTo("web => api is denied by the intention * => api.");
        assertThat(broken().fix()).isEqualTo("praetor intention create web api");
        rootExpiry = NOW;
        assertThat(broken().detail()).isEqualTo("The CA root expired on 2030-01-01.");
        instances.put("api", List.of(sidecar("api", "api.example", "passing"), sidecar("api", "10.0.0.3", "critical")));
        assertThat(broken().detail())
                .contains("0 of 2", "host name address: api-proxy on n1 (api.example)", "check \"ready\" is critical");
        source = web();
        assertThat(broken().detail()).isEqualTo("web has no upstream for api.");
    }

    @Test
    void reportsAServiceWhoseCertificateHasAnotherLetterCase() {
        entry("{'Kind':'service-resolver','Name':'api','Failover':{'*':{'Service':'backup'}}}");
        instances.put("backup", List.of(sidecar("backup", "10.0.0.4", "passing")));
        instances.put("api", List.of(sidecar("API", "10.0.0.2", "passing")));

        assertThat(broken().detail()).contains("0 of 1", "the certificate check fails: API-proxy on n1 (API)");
    }

    @Test
    void doesNotCallALinkBrokenIfAclsHideIt() {
        instances.clear();
        filtered = true;
        authorization = Lookup.missing("Permission denied");
        assertThat(explain().broken()).isNull();
        assertThat(step("Instances").status()).isEqualTo(ConnectionStep.UNKNOWN);
        assertThat(step("Intention").status()).isEqualTo(ConnectionStep.UNKNOWN);
    }

    @Test
    void hidesTheStatusOfProxiesThatTheTokenCannotFind() {
        instances.clear();
        proxies = List.of(status("api", ProxyStatus.REJECTED));
        assertThat(explain().toString()).doesNotContain("api-proxy");
    }

    @Test
    void anIntentionWithPermissionsIsNotADenial() {
        authorization = Lookup.of(
                new Facts.Authorization(false, List.of(intention("web", ""), intention("*", Intention.DENY))));
        assertThat(step("Intention").status()).isEqualTo(ConnectionStep.WARNING);
    }

    @Test
    void followsFailoverAndSkipsSplitsWithoutTraffic() {
        entry("{'Kind':'proxy-defaults','Name':'global','Config':{'protocol':'http'}}");
        entry("{'Kind':'service-splitter','Name':'api','Splits':[{'Weight':100},{'Weight':0,'Service':'unused'}]}");
        entry("{'Kind':'service-resolver','Name':'api','Failover':{'*':{'Service':'backup'}}}");
        instances.clear();
        assertThat(broken().detail()).isEqualTo("api has no instance in the mesh.");
        instances.put("backup", List.of(sidecar("backup", "10.0.0.4", "passing")));
        assertThat(explain().broken()).isNull();
        assertThat(step("Instances").detail()).contains("fails over", "backup: 1 of 1");
    }

    @Test
    void checksTheMeshGatewaysOfBothDatacenters() {
        entry("{'Kind':'proxy-defaults','Name':'global','MeshGateway':{'Mode':'local'}}");
        entry("{'Kind':'service-resolver','Name':'api','Redirect':{'Datacenter':'dc2'}}");
        meshGateways.put("dc1", found());
        meshGateways.put("dc2", found(sidecar("gateway", "10.0.1.1", "critical")));
        assertThat(broken().detail()).isEqualTo("There are no mesh gateways in dc1.");
        meshGateways.put("dc1", found(sidecar("gateway", "10.0.0.5", "passing")));
        assertThat(broken().detail()).isEqualTo("Healthy mesh gateways in dc2: 0 of 1.");
        meshGateways.put("dc2", found(sidecar("gateway", "10.0.1.1", "passing")));
        assertThat(explain().broken()).isNull();
    }

    @Test
    void followsARedirectToAPeer() {
        entry("{'Kind':'service-resolver','Name':'api','Redirect':{'Service':'db','Peer':'east'}}");
        peerings.put("east", Lookup.of(Optional.empty()));
        assertThat(broken().detail()).isEqualTo("There is no peering named east.");
        peerings.put(
                "east",
                Lookup.of(
                        Optional.of(new PeeringBuilder().state(Peering.FAILING).build())));
        assertThat(broken().detail()).isEqualTo("db in peer east has not been imported as a mesh service.");
        instances.put("db", List.of(sidecar("db", "gateway.localhost", "passing")));
        assertThat(explain().broken()).isNull();
        assertThat(step("Peering").status()).isEqualTo(ConnectionStep.WARNING);
        assertThat(explain().steps()).anyMatch(step -> step.detail().endsWith("are visible only in the peer."));
    }

    @Test
    void doesNotFailOverIfTheInstancesBehindAHealthyGatewayAreDown() {
        entry("{'Kind':'service-resolver','Name':'api','Failover':{'*':{'Service':'backup'}}}");
        instances.put("backup", List.of(sidecar("backup", "10.0.0.4", "passing")));
        linked.put("api.default.default.dc1", found());
        assertThat(broken().detail()).isEqualTo("There are no instances of api behind the terminating gateway.");
    }

    @Test
    void startsAtAnIngressGateway() {
        List<CheckServiceNode> gateways = List.of(new CheckServiceNode(
                new NodeBuilder().node("n1").build(),
                new NodeServiceBuilder().kind("ingress-gateway").id("in").build(),
                List.of()));
        source = new Source("in", gateways, false, Lookup.of(List.of("db")));
        assertThat(broken().detail()).isEqualTo("The ingress-gateway in has no route to api.");
        source = new Source("in", gateways, false, Lookup.of(List.of("api")));
        assertThat(explain().broken()).isNull();
    }

    @Test
    void showsTheLimitsThatApply() {
        assertThat(explain().limits()).singleElement().asString().contains("1024 connections");
        source = web(UpstreamBuilder.from(TO_API)
                .config(Map.of("limits", Map.of("MaxConnections", 7L)))
                .build());
        entry("{'Kind':'service-defaults','Name':'api','Protocol':'http'}");
        assertThat(String.join(" ", explain().limits())).contains("timeout is 15s", "7 connections", "1024 active");
        entry("{'Kind':'service-resolver','Name':'api','RequestTimeout':'3s'}");
        assertThat(explain().limits().getFirst()).contains("timeout is 3s");
        entry("{'Kind':'service-router','Name':'api'}");
        assertThat(explain().limits().getFirst()).contains("timeout is 15s");
    }

    @Test
    void quotesNamesInCommands() {
        assertThat(Phrases.shell("it's $HOME")).isEqualTo("'it'\\''s $HOME'");
    }

    private ConnectionStep broken() {
        return requireNonNull(explain().broken());
    }

    private ConnectionStep step(String name) {
        return explain().steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void entry(String json) {
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        entries.add(EntryRules.validate(EntryReader.read(JsonReader.decode(bytes, Codecs.ANY, JsonMode.LENIENT))));
    }

    private ConnectionExplanation explain() {
        CompiledDiscoveryChain chain = ChainCompiler.compile(
                EntryLookup.of(entries), "api", "dc1", "trust.consul", new ChainOverrides("", "", Duration.ZERO));
        Map<String, Lookup<IndexedCheckServiceNodes>> found = new HashMap<>();
        requireNonNull(chain.targets())
                .forEach((id, target) -> found.put(
                        id,
                        Lookup.of(new IndexedCheckServiceNodes(
                                instances.get(target.service()), QueryMetaCodec.ZERO.filteredByAcls(filtered)))));
        CARoot root =
                new CARootBuilder().id("root").active(true).notAfter(rootExpiry).build();
        IndexedCARoots roots = new IndexedCARoots("root", "trust.consul", List.of(root), QueryMetaCodec.ZERO);
        return Explainer.explain(
                new Facts(
                        source,
                        "api",
                        "dc1",
                        Lookup.of(chain),
                        Branch.of(chain),
                        found,
                        new Hops(meshGateways, peerings, linked),
                        Lookup.of(roots),
                        Map.of("api", authorization),
                        proxies,
                        Set.of()),
                NOW);
    }

    private static Lookup<IndexedCheckServiceNodes> found(CheckServiceNode... nodes) {
        return Lookup.of(new IndexedCheckServiceNodes(List.of(nodes), QueryMetaCodec.ZERO));
    }

    private static Source web(Upstream... upstreams) {
        return new Source("web", List.of(sidecar("web", "10.0.0.1", "passing", upstreams)), false);
    }

    private static CheckServiceNode sidecar(String service, String address, String health, Upstream... upstreams) {
        return new CheckServiceNode(
                new NodeBuilder().node("n1").address("10.0.0.9").build(),
                new NodeServiceBuilder()
                        .kind(Source.SIDECAR)
                        .id(service + "-proxy")
                        .address(address)
                        .port(21_000)
                        .proxy(new ConnectProxyConfigBuilder()
                                .destinationServiceName(service)
                                .upstreams(List.of(upstreams))
                                .build())
                        .build(),
                List.of(new HealthCheckBuilder().name("ready").status(health).build()));
    }

    private static Intention intention(String source, String action) {
        return new IntentionBuilder()
                .sourceName(source)
                .destinationName("api")
                .action(action)
                .build();
    }

    private static ProxyStatus status(String service, String state) {
        return new ProxyStatus("n1", service + "-proxy", service, state, List.of(), "", "", null, null);
    }
}

package dev.praetor.mesh.dryrun;

import dev.praetor.envoy.input.ExposedChecks;
import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.Inheritance;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.binding.BoundGateways;
import dev.praetor.server.endpoint.config.EntryPermissions;
import dev.praetor.server.endpoint.config.ImpactAnalyzer;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.chain.CompileChain;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.config.MatchIntentions;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.mesh.ListIntentionUpstreams;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.peering.PeeringQueries;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Supplies the inputs of proxies from one state. Whatever the caller may not read is absent, so a comparison reveals
 * nothing about it. Inputs that config entries do not affect, or that need a request, have fixed values.
 */
final class SnapshotInputs {

    private static final LeafCertificate LEAF = new LeafCertificate("certificate", "key");
    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);

    private final StateSnapshot state;
    private final EntryLookup entries;
    private final EntryLookup currentEntries;
    private final ImpactAnalyzer.Environment environment;
    private final Authorizer caller;
    private final String trustDomain;
    private final SnapshotGateways gateways;

    /** @param current the committed state, whose central configuration agents have merged into the catalog */
    SnapshotInputs(
            StateSnapshot state, StateSnapshot current, ImpactAnalyzer.Environment environment, Authorizer caller) {
        this.state = state;
        this.entries = BoundGateways.applyTo(state);
        this.currentEntries = ConfigTables.lookup(current);
        this.environment = environment;
        this.caller = caller;
        this.trustDomain = Objects.requireNonNullElse(CaTables.trustDomain(current), "uninitialized.consul");
        this.gateways = new SnapshotGateways(state, environment.datacenter(), caller);
    }

    Object get(Key<?> key) {
        return switch ((Input<?>) key) {
            case Input.Registration(String node, String id) -> registration(node, id);
            case Input.Chain chain -> chain(chain);
            case Input.Instances instances -> instances(instances);
            case Input.Intentions(String service) -> intentions(service);
            case Input.IntentionUpstreams(String service) -> upstreams(service, false);
            case Input.IntentionDestinations(String service) -> upstreams(service, true);
            case Input.DefaultAllow _ -> environment.defaultAllow();
            case Input.PostQuantum _ -> true;
            case Input.Entry(String kind, String name) ->
                visible(Stream.ofNullable(entries.find(kind, name)).toList()).stream()
                        .findFirst();
            case Input.Entries(String kind) ->
                visible(new ListConfigEntries(kind).run(state).value());
            case Input.Roots _ -> TrustBundle.of(trustDomain, List.of("root"));
            case Input.Leaf _, Input.GatewayLeaf _ -> LEAF;
            case Input.PeerBundles(String service, boolean meshGateway) -> peerBundles(service, meshGateway);
            case Input.BundleOfPeer(String peer) ->
                mayReadImports()
                        ? bundles(new PeeringQueries.ListBundles(peer)
                                        .run(state)
                                        .value())
                                .stream()
                                .findFirst()
                        : Optional.empty();
            case Input.Imported imported -> imported(imported);
            case Input.Imports _ -> imports();
            case Input.Checks _ -> new ExposedChecks(List.of(), "127.0.0.1");
            case Input.QueryInstances _, Input.MeshGateways _ -> List.of();
            case Input.TerminatingGateways(String service) -> gateways.terminatingGateways(service);
            case Input.PlainInstances instances -> gateways.plainInstances(instances);
            case Input.ServiceNames _ -> gateways.serviceNames();
            case Input.ServiceDefaults(String service) -> gateways.serviceDefaults(service);
            case Input.WildcardServices wildcard -> gateways.wildcardServices(wildcard);
            case Input.Datacenters _ -> gateways.datacenters();
            case Input.FederatedGateways _ -> gateways.federatedGateways();
            case Input.Servers _ -> gateways.servers();
            case Input.Exports _ -> gateways.exports();
            case Input.DialedPeers _ -> gateways.dialedPeers();
            case Input.DnsDomains _ -> List.of(environment.domain() + ".");
        };
    }

    private Proxy registration(String node, String id) {
        ServiceInstance instance = state.table(CatalogTables.SERVICES).rows().get(CatalogTables.serviceKey(node, id));
        NodeService registered = Inheritance.strip(
                currentEntries, Objects.requireNonNull(instance).service());
        return Proxy.of(CentralConfig.apply(entries, registered), environment.datacenter());
    }

    private CompiledDiscoveryChain chain(Input.Chain key) {
        EntryLookup readable = StoredNames.mayRead(caller, key.service(), state) ? entries : (_, _) -> null;
        CompileChain.Outcome outcome = new CompileChain(key.service(), key.datacenter(), key.overrides())
                .compile(state, readable, trustDomain);
        if (outcome.chain() == null) {
            throw UnavailableException.failed(outcome.error());
        }
        return outcome.chain();
    }

    private List<Instance> instances(Input.Instances key) {
        if (!key.datacenter().equals(environment.datacenter()) || !mayRead(key.service())) {
            return List.of();
        }
        List<CheckServiceNode> nodes = AclFilters.HEALTHY_INSTANCES
                .viewFor(caller)
                .apply(TerminatingGateways.health(Scope.LOCAL, key.service(), true)
                        .run(state)
                        .value());
        Filter<CheckServiceNode> subset = Filters.expression(
                new QueryOptionsBuilder().filter(key.queryFilter()).build(), CheckServiceNodeSelectors.ALL);
        return Instance.of(Filters.keep(nodes, subset), key.service(), key.datacenter());
    }

    private List<PeerBundle> peerBundles(String service, boolean meshGateway) {
        if (!mayRead(service)) {
            return List.of();
        }
        return bundles(
                meshGateway
                        ? new PeeringQueries.ListBundles("").run(state).value()
                        : new PeeringQueries.ListBundlesByService(service, environment.datacenter())
                                .run(state)
                                .value());
    }

    private static List<PeerBundle> bundles(List<dev.praetor.model.peering.TrustBundle> stored) {
        return stored.stream()
                .map(bundle -> new PeerBundle(bundle.peerName(), bundle.trustDomain(), "root"))
                .toList();
    }

    private ImportedService imported(Input.Imported key) {
        List<CheckServiceNode> nodes = mayReadImports()
                ? new ListCheckServiceNodes(Scope.ofPeer(key.peer()), key.service(), true)
                        .run(state)
                        .value()
                : List.of();
        return ImportedService.of(nodes, key.service(), key.peer());
    }

    private List<Input.Imported> imports() {
        return new PeeringQueries.ListPeeredUpstreams()
                .run(state).value().stream()
                        .filter(_ -> mayReadImports())
                        .map(service -> new Input.Imported(service.serviceName().name(), service.peer()))
                        .toList();
    }

    private boolean mayReadImports() {
        return caller.allowsAny(Resource.SERVICE, Access.WRITE);
    }

    private List<IntentionRule> intentions(String service) {
        if (!caller.allows(Resource.INTENTION, Access.READ, service)) {
            return List.of();
        }
        return new MatchIntentions(false, List.of(service))
                .run(state).value().lists().stream()
                        .flatMap(List::stream)
                        .map(IntentionRule::of)
                        .toList();
    }

    private List<String> upstreams(String service, boolean destinations) {
        return new ListIntentionUpstreams(service, destinations, environment.defaultAllow())
                .run(state).value().names().stream().filter(this::mayRead).toList();
    }

    private boolean mayRead(String service) {
        return caller.allows(Resource.SERVICE, Access.READ, service);
    }

    private List<ConfigEntry> visible(List<ConfigEntry> stored) {
        return EntryPermissions.VISIBLE.viewFor(caller).apply(stored).stream()
                .map(entry -> entry.withHashAndIndex(0, NO_INDEX))
                .toList();
    }
}

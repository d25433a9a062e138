package dev.praetor.envoy.testing;

import static dev.praetor.envoy.testing.Recordings.object;
import static dev.praetor.envoy.testing.Recordings.objects;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.envoy.input.ExposedChecks;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.input.ServiceSettings;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedService;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.ServiceConsumer;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.model.config.gateway.BoundServices;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.TCPRouteConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.model.wire.LooseReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays the steps of a scenario and supplies the inputs that an agent in {@code dc1} would have afterward. */
public final class Scenario {

    public static final String NODE = "node1";
    public static final String DATACENTER = "dc1";

    private static final Set<String> KINDS_WITH_VIRTUAL_IP =
            Set.of("service-defaults", "service-resolver", "service-router", "service-splitter", "service-intentions");

    private final Map<String, Object> definition;
    private final Map<Input.Entry, ConfigEntry> entries = new LinkedHashMap<>();
    private final Map<String, NodeService> services = new LinkedHashMap<>();
    private final Map<String, String> queries = new HashMap<>();
    private final Map<String, String> virtualIps = new TreeMap<>();
    private final Map<Key<?>, Supplier<?>> overrides = new HashMap<>();

    private final Map<String, Scenario> otherDatacenters = new TreeMap<>();
    private final Peers peers;

    private Scenario(Map<String, Object> definition) {
        this.definition = definition;
        this.peers = new Peers();
        objects(definition.get("steps")).forEach(this::play);
    }

    private Scenario(Scenario original) {
        definition = original.definition;
        peers = original.peers;
        entries.putAll(original.entries);
        services.putAll(original.services);
        queries.putAll(original.queries);
        virtualIps.putAll(original.virtualIps);
        overrides.putAll(original.overrides);
        otherDatacenters.putAll(original.otherDatacenters);
    }

    public static Scenario load(String name) {
        return new Scenario(Recordings.scenario(name));
    }

    /** Plays steps that are given as a JSON list without its brackets. */
    public static Scenario ofSteps(String steps) {
        return new Scenario(Recordings.parse("{\"steps\": [" + steps + "]}"));
    }

    /** Replaces an input. The supplier may throw, or return null for an input that is loading. */
    public <T> Scenario override(Input<T> input, Supplier<T> value) {
        overrides.put(input, value);
        return this;
    }

    /** Returns the service IDs of the scenario's sidecars and gateways by their names in the recording. */
    public Map<String, String> proxies() {
        Map<String, String> ids = new TreeMap<>();
        object(definition.get("proxies")).forEach((name, value) -> {
            List<?> arguments = (List<?>) value;
            int id = arguments.indexOf("-proxy-id");
            ids.put(name, id < 0 ? arguments.get(1) + "-sidecar-proxy" : (String) arguments.get(id + 1));
        });
        return ids;
    }

    /** Plays more steps, given as for {@link #ofSteps}. */
    public Scenario then(String steps) {
        objects(Recordings.parse("{\"steps\": [" + steps + "]}").get("steps")).forEach(this::play);
        return this;
    }

    /** Returns a copy in which a config entry is stored without validation. */
    public Scenario with(ConfigEntry entry) {
        Scenario copy = new Scenario(this);
        copy.entries.put(new Input.Entry(entry.kind(), entry.name()), entry);
        return copy;
    }

    /** Returns the config entries in the order of their steps. */
    public List<ConfigEntry> entries() {
        return List.copyOf(entries.values());
    }

    /** Returns the IDs of all registered sidecars and gateways. */
    public List<String> proxyIds() {
        return services.values().stream()
                .filter(service -> !service.kind().isEmpty())
                .map(NodeService::id)
                .toList();
    }

    public Evaluator evaluator() {
        return new Evaluator(this::input);
    }

    private void play(Map<String, Object> step) {
        if (step.containsKey("config")) {
            ConfigEntry entry = EntryRules.validate(EntryReader.read(plain(step.get("config"))));
            entries.put(new Input.Entry(entry.kind(), entry.name()), entry);
            if (KINDS_WITH_VIRTUAL_IP.contains(entry.kind()) && !entry.name().equals("*")) {
                assignVirtualIp(entry.name());
            }
        } else if (step.containsKey("service")) {
            register(new HashMap<>(object(step.get("service"))));
        } else if (step.containsKey("peer")) {
            peers.add(step.get("peer"));
        } else if (step.containsKey("datacenter")) {
            Map<String, Object> other = object(step.get("datacenter"));
            otherDatacenters.put((String) other.get("Name"), new Scenario(other));
        } else if (step.containsKey("catalog")) {
            Map<String, Object> service =
                    new HashMap<>(object(object(step.get("catalog")).get("Service")));
            service.put("Name", service.get("Service"));
            register(service);
        } else if ("/v1/query".equals(step.get("POST"))) {
            Map<String, Object> query = object(step.get("body"));
            queries.put((String) query.get("Name"), (String)
                    object(query.get("Service")).get("Service"));
        } else {
            throw new IllegalArgumentException("unsupported step " + step);
        }
    }

    private void register(Map<String, Object> fields) {
        fields.put("Service", fields.get("Name"));
        fields.putIfAbsent("ID", fields.get("Name"));
        fields.put("CreateIndex", services.size() + 1L);
        NodeService service =
                LooseReader.read(plain(fields), NodeServiceCodec.INSTANCE).value();
        services.put(service.id(), service);
        if (!meshService(service).isEmpty()) {
            assignVirtualIp(meshService(service));
        }
        Map<String, Object> sidecar =
                new HashMap<>(object(object(fields.get("Connect")).get("SidecarService")));
        if (!sidecar.isEmpty()) {
            Map<String, Object> proxy = new HashMap<>(object(sidecar.get("Proxy")));
            proxy.putAll(Map.of(
                    "DestinationServiceName",
                    service.service(),
                    "DestinationServiceID",
                    service.id(),
                    "LocalServicePort",
                    fields.get("Port")));
            sidecar.putAll(Map.of(
                    "Kind",
                    "connect-proxy",
                    "Name",
                    service.id() + "-sidecar-proxy",
                    "Address",
                    service.address(),
                    "Proxy",
                    proxy));
            register(sidecar);
        }
    }

    private void assignVirtualIp(String service) {
        virtualIps.putIfAbsent(service, "240.0.0." + (virtualIps.size() + 1));
    }

    /** Converts numbers to the type that an agent's JSON decoder produces. */
    private static Object plain(Object json) {
        return switch (json) {
            case JsonNumber number -> number.doubleValue();
            case List<?> list -> list.stream().map(Scenario::plain).toList();
            case Map<?, ?> map ->
                map.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> plain(entry.getValue())));
            default -> json;
        };
    }

    /** Returns the value of an input, or null while it is loading. */
    public Object input(Key<?> key) {
        if (overrides.containsKey(key)) {
            return overrides.get(key).get();
        }
        return switch ((Input<?>) key) {
            case Input.Registration(String _, String id) ->
                services.containsKey(id) ? Proxy.of(merged(services.get(id)), DATACENTER) : null;
            case Input.Chain chain -> compile(chain);
            case Input.Instances query ->
                (query.datacenter().equals(DATACENTER)
                                ? this
                                : otherDatacenters.getOrDefault(query.datacenter(), ofSteps("")))
                        .instances(query.service(), query.queryFilter());
            case Input.QueryInstances(String query, String _) -> instances(queries.get(query), "");
            case Input.MeshGateways(String datacenter) ->
                otherDatacenters.getOrDefault(datacenter, this).meshGateways();
            case Input.TerminatingGateways(String name) -> select("", "", service -> isGatewayOf(service, name));
            case Input.Intentions(String service) -> intentions(service);
            case Input.IntentionUpstreams(String service) -> allowed(service).toList();
            case Input.IntentionDestinations(String service) ->
                allowed(service).filter(this::isDestination).toList();
            case Input.PostQuantum _ -> false;
            case Input.DefaultAllow _ -> defaultAllow();
            case Input.PlainInstances(String name, String filter) ->
                select(name, filter, service -> service.service().equals(name));
            case Input.ServiceNames _ ->
                services.values().stream()
                        .map(NodeService::service)
                        .distinct()
                        .sorted()
                        .toList();
            case Input.ServiceDefaults(String name) -> settings(name);
            case Input.WildcardServices(String kind, String gateway) -> wildcardServices(kind, gateway);
            case Input.Datacenters _ ->
                Stream.concat(Stream.of(DATACENTER), otherDatacenters.keySet().stream())
                        .toList();
            case Input.FederatedGateways _ ->
                otherDatacenters.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, other -> other.getValue().meshGateways()));
            case Input.Servers _ -> List.of(server());
            case Input.DnsDomains _ -> List.of("consul.");
            case Input.Entry(String kind, String name) when kind.equals(BoundAPIGatewayConfigEntry.KIND) -> bound(name);
            case Input.Entry entry -> Optional.ofNullable(entries.get(entry));
            case Input.Entries(String kind) ->
                entries.values().stream()
                        .filter(entry -> entry.kind().equals(kind))
                        .sorted(Comparator.comparing(ConfigEntry::name))
                        .toList();
            case Input.Roots _ ->
                new TrustBundle(Recordings.TRUST_DOMAIN, "<certificate spiffe://" + Recordings.TRUST_DOMAIN + ">");
            case Input.Leaf(String service, List<String> _) ->
                new LeafCertificate(
                        "<certificate spiffe://" + Recordings.TRUST_DOMAIN + "/ns/default/dc/dc1/svc/" + service + ">",
                        "[redacted]");
            case Input.GatewayLeaf _ ->
                new LeafCertificate(
                        "<certificate spiffe://" + Recordings.TRUST_DOMAIN + "/gateway/mesh/dc/dc1>", "[redacted]");
            case Input.PeerBundles(String service, boolean all) ->
                peers.bundles(peer ->
                        all || exports().getOrDefault(service, List.of()).contains(peer));
            case Input.BundleOfPeer(String peer) ->
                peers.bundles(peer::equals).stream().findFirst();
            case Input.Imported imported -> peers.imported(imported);
            case Input.Imports _ -> peers.imports();
            case Input.Exports _ -> exports();
            case Input.DialedPeers _ -> peers.dialed();
            case Input.Checks _ -> new ExposedChecks(List.of(), "127.0.0.1");
        };
    }

    private List<Instance> meshGateways() {
        return select("", "", service -> service.kind().equals("mesh-gateway"));
    }

    private Server server() {
        Map<String, Object> agent = object(definition.get("agent"));
        return new Server(
                NODE,
                new ServiceAddress((String) agent.getOrDefault("bind_addr", "127.0.0.1"), 8300),
                Map.of("grpc_tls_port", "8503"));
    }

    /** Returns the known peers of each exported service. */
    private Map<String, List<String>> exports() {
        Map<String, List<String>> exports = new HashMap<>();
        if (entries.get(new Input.Entry(ExportedServicesConfigEntry.KIND, "default"))
                instanceof ExportedServicesConfigEntry entry) {
            for (ExportedService service : entry.services()) {
                List<String> consumers =
                        service.consumers().stream().map(ServiceConsumer::peer).toList();
                exports.put(
                        service.name(),
                        peers.bundles(consumers::contains).stream()
                                .map(PeerBundle::peer)
                                .toList());
            }
        }
        exports.values().removeIf(List::isEmpty);
        return exports;
    }

    private ServiceSettings settings(String name) {
        return ServiceSettings.of(CentralConfig.resolve(
                EntryLookup.of(entries.values()),
                new ServiceConfigRequest(
                        name, DATACENTER, new MeshGatewayConfig(""), "", null, QueryOptionsCodec.ZERO)));
    }

    private List<WildcardService> wildcardServices(String kind, String gateway) {
        List<String> plain = services.values().stream()
                .filter(service -> service.kind().isEmpty())
                .map(NodeService::service)
                .distinct()
                .sorted()
                .toList();
        if (entries.get(new Input.Entry(kind, gateway)) instanceof IngressGatewayConfigEntry ingress) {
            return ingress.listeners().stream()
                    .flatMap(listener -> plain.stream()
                            .filter(name -> settings(name).protocol().equals(listener.protocol()))
                            .map(name -> new WildcardService(name, listener.port())))
                    .toList();
        }
        return plain.stream().map(name -> new WildcardService(name, 0)).toList();
    }

    /** Binds every route to the listeners that its parents name. */
    private Optional<ConfigEntry> bound(String name) {
        if (!(entries.get(new Input.Entry(APIGatewayConfigEntry.KIND, name))
                instanceof APIGatewayConfigEntry gateway)) {
            return Optional.empty();
        }
        List<BoundAPIGatewayListener> listeners = gateway.listeners().stream()
                .map(listener -> new BoundAPIGatewayListener(
                        listener.name(),
                        entries.values().stream()
                                .filter(entry -> parents(entry).stream()
                                        .anyMatch(parent -> parent.name().equals(name)
                                                && List.of("", listener.name()).contains(parent.sectionName())))
                                .map(entry -> new ResourceReference(entry.kind(), entry.name(), ""))
                                .toList(),
                        listener.tls().certificates()))
                .toList();
        return Optional.of(new BoundAPIGatewayConfigEntry(
                BoundAPIGatewayConfigEntry.KIND,
                name,
                listeners,
                new BoundServices(Map.of()),
                null,
                0,
                RaftIndexCodec.ZERO));
    }

    private static List<ResourceReference> parents(ConfigEntry entry) {
        return switch (entry) {
            case HTTPRouteConfigEntry route -> route.parents();
            case TCPRouteConfigEntry route -> route.parents();
            default -> List.of();
        };
    }

    private NodeService merged(NodeService service) {
        return CentralConfig.apply(EntryLookup.of(entries.values()), service);
    }

    private CompiledDiscoveryChain compile(Input.Chain chain) {
        CompiledDiscoveryChain c = ChainCompiler.compile(
                EntryLookup.of(entries.values()),
                chain.service(),
                chain.datacenter(),
                Recordings.TRUST_DOMAIN,
                chain.overrides());
        return new CompiledDiscoveryChain(
                c.serviceName(),
                c.namespace(),
                c.partition(),
                c.datacenter(),
                c.customizationHash(),
                c.isDefault(),
                c.protocol(),
                c.serviceMeta(),
                c.envoyExtensions(),
                c.startNode(),
                c.nodes(),
                c.targets(),
                Stream.ofNullable(virtualIps.get(chain.service())).toList(),
                List.of());
    }

    private List<Instance> instances(String name, String filter) {
        return select(name, filter, service -> meshService(service).equals(name) || isGatewayOf(service, name));
    }

    private List<Instance> select(String name, String filter, Predicate<NodeService> matches) {
        Node node = LooseReader.read(Map.of("Node", NODE, "Address", "127.0.0.1"), NodeCodec.INSTANCE)
                .value();
        List<CheckServiceNode> nodes = services.values().stream()
                .filter(matches)
                .map(service -> new CheckServiceNode(node, merged(service), List.of()))
                .filter(Filter.compile(filter, CheckServiceNodeSelectors.ALL))
                .toList();
        return Instance.of(nodes, name, (String) definition.getOrDefault("Name", DATACENTER));
    }

    private static String meshService(NodeService service) {
        return service.connect().connectNative()
                ? service.service()
                : service.proxy().destinationServiceName();
    }

    private boolean isGatewayOf(NodeService service, String name) {
        return entries.get(new Input.Entry("terminating-gateway", service.service()))
                        instanceof TerminatingGatewayConfigEntry gateway
                && gateway.services().stream().anyMatch(linked -> linked.name().equals(name));
    }

    private boolean isDestination(String service) {
        return entries.get(new Input.Entry(ServiceConfigEntry.KIND, service)) instanceof ServiceConfigEntry defaults
                && defaults.destination() != null;
    }

    private List<IntentionRule> intentions(String service) {
        return Stream.of(service, "*")
                .map(name -> (ServiceIntentionsConfigEntry)
                        entries.get(new Input.Entry(ServiceIntentionsConfigEntry.KIND, name)))
                .filter(Objects::nonNull)
                .flatMap(entry -> Intentions.of(entry).stream())
                .map(IntentionRule::of)
                .sorted(Comparator.comparingInt(IntentionRule::precedence)
                        .reversed()
                        .thenComparing(IntentionRule::source))
                .toList();
    }

    private Stream<String> allowed(String source) {
        return virtualIps.keySet().stream()
                .filter(service -> !service.equals(source)
                        && intentions(service).stream()
                                .filter(rule -> rule.source().equals(source)
                                        || rule.source().equals("*"))
                                .findFirst()
                                .map(rule -> !rule.action().equals("deny"))
                                .orElse(defaultAllow()));
    }

    private boolean defaultAllow() {
        Map<String, Object> agent = object(definition.get("agent"));
        return !"deny"
                .equals(agent.getOrDefault(
                        "default_intention_policy", object(agent.get("acl")).get("default_policy")));
    }
}

package dev.praetor.mesh.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.build.Seed;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.ServiceSettings;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.catalog.ConnectProxyConfigCodec;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.DestinationConfigCodec;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.model.config.gateway.BoundServices;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.request.RaftIndexCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the functions of all kinds of gateways on the incremental graph. */
@Tag("slow")
final class GatewayGraphTest {
    private static final long SEED = Seed.VALUE;
    private static final List<String> SERVICES = List.of("a", "b", "c");
    private static final List<String> KINDS =
            List.of(Proxy.API_GATEWAY, Proxy.INGRESS_GATEWAY, Proxy.MESH_GATEWAY, Proxy.TERMINATING_GATEWAY);

    private final Map<Input.Entry, ConfigEntry> entries = new LinkedHashMap<>();
    private final Map<String, Integer> instancePorts = new HashMap<>();
    private final Set<String> withoutLeaf = new HashSet<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Map<Key<?>, Runnable> refreshers = new HashMap<>();
    private final Graph graph = new Graph(
            tasks::add,
            new Inputs() {
                @Override
                public <T> Watch watch(Key<T> key, Consumer<Result<T>> sink) {
                    Runnable refresh = () -> sink.accept(evaluate(key));
                    refreshers.put(key, refresh);
                    refresh.run();
                    return () -> refreshers.remove(key);
                }
            },
            new GraphMemory(new ManualTimers(new ManualClock())));

    /** A gateway's problems, and the version of each resource or the reason why it has none. */
    private record Summary(String kind) implements Derived<List<String>> {
        @Override
        public List<String> compute(Reader reader) {
            Manifest manifest = reader.get(new ProxyKey("node", kind));
            List<String> lines = new ArrayList<>(List.of(manifest.problems().toString()));
            manifest.resources().values().stream()
                    .flatMap(keys -> keys.values().stream())
                    .forEach(key -> {
                        try {
                            lines.add(reader.get(key).toString());
                        } catch (UnavailableException e) {
                            lines.add(key.describe() + ": " + e.getMessage());
                        }
                    });
            return lines;
        }
    }

    @Test
    void equalsAFreshEvaluationAfterRandomChanges() {
        Random random = new Random(SEED);
        writeApiGateway();
        Map<String, Result<List<String>>> delivered = new HashMap<>();
        Set<Result<List<String>>> distinct = new HashSet<>();
        KINDS.forEach(kind -> graph.observe(new Summary(kind), result -> delivered.put(kind, result)));
        for (int round = 0; round < 120; round++) {
            change(random);
            settle();
            for (String kind : KINDS) {
                assertThat(delivered.get(kind))
                        .as("%s, seed %d, round %d", kind, SEED, round)
                        .isEqualTo(evaluate(new Summary(kind)));
                assertThat(delivered.get(kind).get().toString()).doesNotContain("internal error");
            }
            distinct.addAll(delivered.values());
        }
        assertThat(distinct).hasSizeGreaterThan(40);
    }

    @Test
    void aChangedRouteIsTheOnlyOneOfAThousandThatIsRecomputed() {
        writeApiGateway();
        for (int i = 0; i < 1000; i++) {
            writeRoute("r" + i, "h" + i + ".localhost", "/", "a");
        }
        graph.observe(new Summary(Proxy.API_GATEWAY), _ -> {});
        settle();
        long before = graph.computations();

        writeRoute("r500", "h500.localhost", "/new", "a");
        settle();

        // The route, its outline, its problems, its virtual host, the route configuration and the summary.
        assertThat(graph.computations() - before).isEqualTo(6);
    }

    private void change(Random random) {
        String service = SERVICES.get(random.nextInt(SERVICES.size()));
        switch (random.nextInt(8)) {
            case 0 -> instancePorts.put(service, random.nextInt(3));
            case 1 -> {
                if (!withoutLeaf.remove(service)) {
                    withoutLeaf.add(service);
                }
            }
            case 2 ->
                write(Map.of(
                        "Kind",
                        "service-resolver",
                        "Name",
                        service,
                        "Subsets",
                        Map.of("v" + random.nextInt(2), Map.of())));
            case 3 ->
                write(Map.of(
                        "Kind",
                        "terminating-gateway",
                        "Name",
                        Proxy.TERMINATING_GATEWAY,
                        "Services",
                        List.of(Map.of("Name", random.nextBoolean() ? "*" : service))));
            case 4 ->
                write(Map.of(
                        "Kind",
                        "ingress-gateway",
                        "Name",
                        Proxy.INGRESS_GATEWAY,
                        "Listeners",
                        List.of(Map.of(
                                "Port",
                                80L,
                                "Protocol",
                                "http",
                                "Services",
                                List.of(Map.of("Name", random.nextBoolean() ? "*" : service))))));
            case 5 -> entries.remove(new Input.Entry(HTTPRouteConfigEntry.KIND, "r" + random.nextInt(4)));
            default ->
                writeRoute(
                        "r" + random.nextInt(4),
                        random.nextInt(2) + ".localhost",
                        List.of("/", "/x", "(").get(random.nextInt(3)),
                        service);
        }
    }

    private void writeApiGateway() {
        write(Map.of("Kind", "proxy-defaults", "Name", "global", "Config", Map.of("protocol", "http")));
        write(Map.of(
                "Kind",
                "api-gateway",
                "Name",
                Proxy.API_GATEWAY,
                "Listeners",
                List.of(Map.of("Name", "web", "Port", 80L, "Protocol", "http"))));
    }

    private void writeRoute(String name, String host, String regex, String service) {
        write(Map.of(
                "Kind",
                "http-route",
                "Name",
                name,
                "Hostnames",
                List.of(host),
                "Rules",
                List.of(Map.of(
                        "Matches",
                        List.of(Map.of("Path", Map.of("Match", "regex", "Value", regex))),
                        "Services",
                        List.of(Map.of("Name", service))))));
    }

    private void write(Map<String, Object> fields) {
        ConfigEntry entry = EntryRules.validate(EntryReader.read(fields));
        entries.put(new Input.Entry(entry.kind(), entry.name()), entry);
    }

    private void settle() {
        List.copyOf(refreshers.values()).forEach(Runnable::run);
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private <T> Result<T> evaluate(Key<T> key) {
        try {
            return Result.of(new Evaluator(this::input).get(key));
        } catch (UnavailableException e) {
            assertThat(e.waiting()).as(e.getMessage()).isTrue();
            return Result.waitingFor(key);
        }
    }

    private Object input(Key<?> key) {
        return switch ((Input<?>) key) {
            case Input.Registration(String _, String kind) ->
                new Proxy(kind, kind, kind, "dc1", "", 8443, Map.of(), false, ConnectProxyConfigCodec.ZERO, false);
            case Input.Entry(String kind, String name)
            when kind.equals(BoundAPIGatewayConfigEntry.KIND) -> Optional.of(bound(name));
            case Input.Entry entry -> Optional.ofNullable(entries.get(entry));
            case Input.Entries(String kind) -> entries(kind);
            case Input.Chain chain ->
                ChainCompiler.compile(
                        EntryLookup.of(entries.values()), chain.service(), "dc1", "td.consul", chain.overrides());
            case Input.Instances instances -> instances(instances.service());
            case Input.PlainInstances instances -> instances(instances.service());
            case Input.ServiceNames _ -> SERVICES;
            case Input.WildcardServices _ ->
                instancePorts.keySet().stream()
                        .sorted()
                        .map(name -> new WildcardService(name, 80))
                        .toList();
            case Input.ServiceDefaults _ -> new ServiceSettings("http", DestinationConfigCodec.ZERO, List.of());
            case Input.Leaf leaf ->
                withoutLeaf.contains(leaf.service()) ? null : new LeafCertificate(leaf.service(), "key");
            case Input.Roots _ -> TrustBundle.of("td.consul", List.of("root"));
            case Input.Datacenters _ -> List.of("dc1", "dc2");
            case Input.MeshGateways _ -> instances("a");
            case Input.DnsDomains _ -> List.of("consul.");
            case Input.DefaultAllow _ -> true;
            case Input.Exports _ -> Map.of();
            default -> List.of();
        };
    }

    private List<ConfigEntry> entries(String kind) {
        return entries.values().stream()
                .filter(entry -> entry.kind().equals(kind))
                .toList();
    }

    private ConfigEntry bound(String gateway) {
        List<ResourceReference> routes = entries(HTTPRouteConfigEntry.KIND).stream()
                .map(route -> new ResourceReference(route.kind(), route.name(), ""))
                .toList();
        return new BoundAPIGatewayConfigEntry(
                BoundAPIGatewayConfigEntry.KIND,
                gateway,
                List.of(new BoundAPIGatewayListener("web", routes, null)),
                new BoundServices(Map.of()),
                null,
                0,
                RaftIndexCodec.ZERO);
    }

    private List<Instance> instances(String service) {
        int port = instancePorts.getOrDefault(service, 0);
        ServiceAddress address = new ServiceAddress(port == 1 ? "127.0.0.1" : "a.localhost", port);
        return port == 0
                ? List.of()
                : List.of(new Instance(
                        service, "dc1", address, address, Instance.Health.PASSING, 1, false, List.of(), 1));
    }
}

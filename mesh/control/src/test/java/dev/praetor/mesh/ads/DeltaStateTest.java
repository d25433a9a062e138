package dev.praetor.mesh.ads;

import static dev.praetor.envoy.resource.ResourceType.CLUSTER;
import static dev.praetor.envoy.resource.ResourceType.ENDPOINTS;
import static dev.praetor.envoy.resource.ResourceType.LISTENER;
import static dev.praetor.envoy.resource.ResourceType.ROUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.proxy.LoadedIntentions;
import dev.praetor.envoy.proxy.ProxyIdentity;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Evaluator;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.intention.IntentionBuilder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscriptions, send order, acknowledgements and reconnects of the delta xDS protocol. */
final class DeltaStateTest {

    private static final IntentionRule DENY = IntentionRule.of(
            new IntentionBuilder().sourceName("mallory").action("deny").build());

    private final DeltaState state = new DeltaState();
    private final Map<ResourceType, Map<String, Resource>> available = new EnumMap<>(ResourceType.class);
    private final Map<ResourceType, Map<String, Manifest.Problem>> unavailable = new EnumMap<>(ResourceType.class);
    private final Set<ResourceType> incomplete = new HashSet<>();
    private final Map<ResourceType, String> nonces = new EnumMap<>(ResourceType.class);
    private String policy = "";
    private LoadedIntentions loaded = LoadedIntentions.NONE;

    private static Resource resource(ResourceType type, String name, int version) {
        Message message = switch (type) {
            case CLUSTER -> Message.of("type", "EDS").with("alt_stat_name", "v" + version);
            case ENDPOINTS -> Message.of("policy.overprovisioning_factor", version);
            case LISTENER ->
                Message.of("stat_prefix", "v" + version)
                        .with(
                                "default_filter_chain.filters",
                                List.of(Message.of(
                                        "typed_config",
                                        Message.any(ListenerOptions.HTTP_MANAGER)
                                                .with("rds.route_config_name", name))));
            default -> Message.of("max_direct_response_body_size_bytes", version);
        };
        return new Evaluator(_ -> null).get(new Named(type, name, message));
    }

    private record Named(ResourceType type, String name, Message message) implements ResourceKey {
        @Override
        public Resource compute(Reader reader) {
            return Resource.of(this, message);
        }
    }

    private void put(ResourceType type, String name, int version) {
        remove(type, name);
        available.computeIfAbsent(type, _ -> new TreeMap<>()).put(name, resource(type, name, version));
    }

    private void lose(ResourceType type, String name, boolean waiting) {
        remove(type, name);
        unavailable.computeIfAbsent(type, _ -> new TreeMap<>()).put(name, new Manifest.Problem("missing", waiting));
    }

    private void remove(ResourceType type, String name) {
        available.computeIfAbsent(type, _ -> new TreeMap<>()).remove(name);
        unavailable.computeIfAbsent(type, _ -> new TreeMap<>()).remove(name);
    }

    private List<String> publish() {
        Map<ResourceType, ResourceSet> sets = new EnumMap<>(ResourceType.class);
        for (ResourceType type : ResourceType.values()) {
            Map<String, Manifest.Problem> missing = Map.copyOf(unavailable.getOrDefault(type, Map.of()));
            sets.put(
                    type,
                    new ResourceSet(
                            new TreeMap<>(available.getOrDefault(type, Map.of())),
                            missing,
                            incomplete.contains(type),
                            missing.values().stream().anyMatch(Manifest.Problem::waiting)));
        }
        state.configure(new ProxyConfig("web", policy, loaded, sets, List.of()));
        return poll();
    }

    private List<String> poll() {
        List<String> lines = new ArrayList<>();
        for (DeltaResponse response : state.poll()) {
            nonces.put(response.type(), response.nonce());
            StringBuilder line = new StringBuilder(response.type().name());
            response.resources().forEach(resource -> line.append(" +").append(resource.name()));
            response.removed().forEach(name -> line.append(" -").append(name));
            lines.add(line.toString());
        }
        return lines;
    }

    private List<String> subscribe(ResourceType type, Map<String, String> versions, String... names) {
        state.receive(new DeltaRequest(null, type.typeUrl(), List.of(names), List.of(), versions, "", null));
        return poll();
    }

    private List<String> subscribe(ResourceType type, String... names) {
        return subscribe(type, Map.of(), names);
    }

    private List<String> reply(ResourceType type, @Nullable String error) {
        String nonce = Objects.requireNonNull(nonces.get(type));
        state.receive(new DeltaRequest(null, type.typeUrl(), List.of(), List.of(), Map.of(), nonce, error));
        return poll();
    }

    private List<String> ack(ResourceType type) {
        return reply(type, null);
    }

    private void putUpstream(String name) {
        List.of(CLUSTER, ENDPOINTS, LISTENER, ROUTE).forEach(type -> put(type, name, 1));
    }

    private void putPublicListener(String intentions) {
        policy = intentions;
        remove(LISTENER, "public");
        available
                .computeIfAbsent(LISTENER, _ -> new TreeMap<>())
                .put("public", resource(LISTENER, "public", 1).enforcing(intentions));
    }

    private void startWithPublicListener() {
        start();
        putPublicListener("allow");
        assertThat(publish()).containsExactly("LISTENER +public");
        assertThat(ack(LISTENER)).isEmpty();
    }

    private void start() {
        putUpstream("db");
        assertThat(publish()).isEmpty();
        assertThat(subscribe(CLUSTER)).containsExactly("CLUSTER +db");
        assertThat(subscribe(ENDPOINTS, "db")).containsExactly("ENDPOINTS +db");
        assertThat(ack(CLUSTER)).isEmpty();
        assertThat(subscribe(LISTENER)).isEmpty();
        assertThat(ack(ENDPOINTS)).containsExactly("LISTENER +db");
        assertThat(subscribe(ROUTE, "db")).containsExactly("ROUTE +db");
        assertThat(ack(LISTENER)).isEmpty();
        assertThat(state.isAcknowledged()).isFalse();
        assertThat(ack(ROUTE)).isEmpty();
        assertThat(state.isAcknowledged()).isTrue();
    }

    @Test
    void countsNoncesAcrossTypesAndSendsNothingTwice() {
        start();
        assertThat(nonces.values()).containsExactly("00000001", "00000002", "00000003", "00000004");
        assertThat(publish()).isEmpty();
    }

    @Test
    void resendsChildrenAfterTheirParents() {
        start();
        put(CLUSTER, "db", 2);
        put(LISTENER, "db", 2);
        assertThat(publish()).containsExactly("CLUSTER +db", "ENDPOINTS +db");
        assertThat(ack(CLUSTER)).isEmpty();
        assertThat(ack(ENDPOINTS)).containsExactly("LISTENER +db", "ROUTE +db");
    }

    @Test
    void resendsTheLastEndpointsIfTheCurrentOnesAreUnavailable() {
        start();
        lose(ENDPOINTS, "db", false);
        assertThat(publish()).isEmpty();
        put(CLUSTER, "db", 2);
        assertThat(publish()).containsExactly("CLUSTER +db", "ENDPOINTS +db");
    }

    @Test
    void switchesARouteOnlyToAWarmClusterAndRemovesTheOldOneLast() {
        start();
        remove(CLUSTER, "db");
        remove(ENDPOINTS, "db");
        put(CLUSTER, "db2", 1);
        lose(ENDPOINTS, "db2", true);
        put(ROUTE, "db", 2);
        assertThat(publish()).containsExactly("CLUSTER +db2");
        assertThat(subscribe(ENDPOINTS, "db2")).isEmpty();
        assertThat(ack(CLUSTER)).isEmpty();
        put(ENDPOINTS, "db2", 1);
        assertThat(publish()).containsExactly("ENDPOINTS +db2");
        assertThat(ack(ENDPOINTS)).containsExactly("ROUTE +db");
        assertThat(ack(ROUTE)).containsExactly("CLUSTER -db");
    }

    @Test
    void changingEndpointsAreMergedAndDoNotStarveListeners() {
        start();
        put(ENDPOINTS, "db", 2);
        assertThat(publish()).containsExactly("ENDPOINTS +db");
        put(ENDPOINTS, "db", 3);
        put(LISTENER, "db", 2);
        assertThat(publish()).isEmpty();
        assertThat(ack(ENDPOINTS)).containsExactly("ENDPOINTS +db", "LISTENER +db", "ROUTE +db");
    }

    @Test
    void holdsTheFirstClustersWhileOneIsLoadingButNotWhenItFailed() {
        putUpstream("db");
        lose(CLUSTER, "cache", true);
        publish();
        assertThat(subscribe(CLUSTER)).isEmpty();
        assertThat(subscribe(LISTENER)).isEmpty();
        lose(CLUSTER, "cache", false);
        assertThat(publish()).containsExactly("CLUSTER +db");
    }

    @Test
    void retriesARejectedResponseOnlyAfterTheNextChange() {
        start();
        put(LISTENER, "bad", 1);
        put(LISTENER, "good", 1);
        assertThat(publish()).containsExactly("LISTENER +bad +good");
        assertThat(reply(LISTENER, "no such filter")).isEmpty();
        assertThat(state.rejections()).containsExactly("Envoy rejected the listener update: no such filter");
        remove(LISTENER, "bad");
        assertThat(publish()).containsExactly("LISTENER +good -bad");
        assertThat(ack(LISTENER)).isEmpty();
        assertThat(state.rejections()).isEmpty();
    }

    @Test
    void aReconnectingProxyKeepsWhatCannotBeBuiltNow() {
        putUpstream("db");
        lose(CLUSTER, "cache", false);
        incomplete.add(LISTENER);
        publish();
        Map<String, String> clusters = Map.of("db", resource(CLUSTER, "db", 1).version(), "cache", "x", "gone", "x");
        assertThat(subscribe(LISTENER, Map.of("db", resource(LISTENER, "db", 1).version(), "unknown", "x")))
                .containsExactly("LISTENER");
        assertThat(subscribe(CLUSTER, clusters)).containsExactly("CLUSTER");
        assertThat(ack(CLUSTER)).isEmpty();
        assertThat(ack(LISTENER)).isEmpty();
        incomplete.clear();
        assertThat(publish()).containsExactly("LISTENER -unknown");
        assertThat(ack(LISTENER)).containsExactly("CLUSTER -gone");
    }

    @Test
    void respondsToUnknownNamesOnlyIfTheTypeHasResources() {
        put(CLUSTER, "db", 1);
        publish();
        assertThat(subscribe(ROUTE, "nope")).isEmpty();
        assertThat(subscribe(CLUSTER, "*")).containsExactly("CLUSTER");
    }

    @Test
    void ignoresUnknownTypesAndStaleNonces() {
        start();
        state.receive(new DeltaRequest(null, "type.googleapis.com/Nope", List.of(), List.of(), Map.of(), "", null));
        put(ENDPOINTS, "db", 2);
        assertThat(publish()).containsExactly("ENDPOINTS +db");
        nonces.put(ENDPOINTS, "00000002");
        assertThat(ack(ENDPOINTS)).isEmpty();
        assertThat(state.isAcknowledged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsAnUnavailablePublicListenerOnlyUntilItsIntentionsChange(boolean waiting) {
        startWithPublicListener();
        lose(LISTENER, "public", waiting);
        assertThat(publish()).isEmpty();
        policy = "deny";
        assertThat(publish()).containsExactly("LISTENER -public");
        assertThat(ack(LISTENER)).isEmpty();
        putPublicListener("deny");
        assertThat(publish()).containsExactly("LISTENER +public");
    }

    @Test
    void removesAnOutdatedPublicListenerThatEnvoyRejects() {
        startWithPublicListener();
        putPublicListener("deny");
        put(LISTENER, "db", 2);
        assertThat(publish()).contains("LISTENER +db +public");
        assertThat(reply(LISTENER, "bad")).containsExactly("LISTENER +public");
        assertThat(reply(LISTENER, "bad")).containsExactly("LISTENER -public");
        assertThat(ack(LISTENER)).containsExactly("LISTENER +db +public");
        assertThat(reply(LISTENER, "bad")).isEmpty();
        assertThat(state.rejections()).hasSize(1);
    }

    @Test
    void anotherRejectedListenerDoesNotCloseThePublicOne() {
        startWithPublicListener();
        putPublicListener("deny");
        put(LISTENER, "db", 2);
        assertThat(publish()).contains("LISTENER +db +public");
        assertThat(reply(LISTENER, "bad")).containsExactly("LISTENER +public");
        assertThat(ack(LISTENER)).containsExactly("LISTENER +db");
        assertThat(reply(LISTENER, "bad")).isEmpty();
    }

    @Test
    void aLoadingUpstreamDoesNotDelayNewIntentions() {
        startWithPublicListener();
        lose(CLUSTER, "remote", true);
        putPublicListener("deny");
        assertThat(publish()).containsExactly("LISTENER +public");
    }

    @Test
    void learnsTheEnforcedIntentionsFromAReconnectingProxy() {
        incomplete.add(LISTENER);
        publish();
        String version = resource(LISTENER, "custom", 1).enforcing("allow").version();
        assertThat(subscribe(LISTENER, Map.of("custom", version))).containsExactly("LISTENER");
        assertThat(ack(LISTENER)).isEmpty();
        policy = "allow";
        assertThat(publish()).isEmpty();
        policy = "deny";
        assertThat(publish()).containsExactly("LISTENER -custom");
    }

    @Test
    void remembersTheIntentionsOfAServiceWhileTheyLoadAgain() {
        Set<String> services = Set.of("a", "b", "c");
        loaded = new LoadedIntentions(services, Map.of("a", List.of(), "b", List.of(), "c", List.of()));
        startWithPublicListener();
        lose(LISTENER, "public", true);
        policy = "";
        loaded = new LoadedIntentions(services, Map.of("a", List.of()));
        assertThat(publish()).isEmpty();
        loaded = new LoadedIntentions(services, Map.of("a", List.of(), "b", List.of(DENY)));
        assertThat(publish()).containsExactly("LISTENER -public");
    }

    @Test
    void aFailedManifestKeepsEverythingUntilTheIntentionsChange() {
        loaded = new LoadedIntentions(Set.of("web"), Map.of("web", List.of()));
        startWithPublicListener();
        assertThat(publishFailedManifest(List.of())).isEmpty();
        assertThat(publishFailedManifest(List.of(DENY))).containsExactly("LISTENER -public");
        assertThat(ack(LISTENER)).isEmpty();
    }

    private List<String> publishFailedManifest(List<IntentionRule> intentions) {
        Proxy registered = Proxy.of(
                new NodeServiceBuilder()
                        .kind(Proxy.SIDECAR)
                        .proxy(new ConnectProxyConfigBuilder()
                                .destinationServiceName("web")
                                .build())
                        .build(),
                "dc1");
        Evaluator inputs = new Evaluator(key -> switch (key) {
            case Input.Registration _ -> registered;
            case Input.Intentions _ -> intentions;
            default -> null;
        });
        ProxyConfig config = new ProxyConfig.Of(new ProxyKey("n1", "proxy"), new ProxyIdentity(Proxy.SIDECAR, "old"))
                .compute(new Reader() {
                    @Override
                    public <T> T get(Key<T> key) {
                        if (key instanceof ProxyKey) {
                            throw UnavailableException.oversized("too large");
                        }
                        return inputs.get(key);
                    }
                });
        assertThat(config.problems()).containsExactly(new Manifest.Problem("too large", false));
        state.configure(config);
        return poll();
    }

    private void addWarmingCluster() {
        put(CLUSTER, "remote", 1);
        lose(ENDPOINTS, "remote", true);
        assertThat(publish()).containsExactly("CLUSTER +remote");
        assertThat(subscribe(ENDPOINTS, "remote")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWarmingClusterDelaysNeitherNewIntentionsNorTheRoutesOfTheirListener(boolean routesLoaded) {
        startWithPublicListener();
        addWarmingCluster();
        putPublicListener("deny");
        put(ROUTE, "db", 2);
        if (routesLoaded) {
            put(ROUTE, "public", 1);
        } else {
            lose(ROUTE, "public", true);
        }
        assertThat(publish()).containsExactly("LISTENER +public");
        assertThat(subscribe(ROUTE, "public")).containsExactly("ROUTE +public");
        assertThat(ack(ROUTE)).isEmpty();
    }

    @Test
    void endsTheWarmingOfAClusterWhoseEndpointsFail() {
        start();
        addWarmingCluster();
        lose(ENDPOINTS, "remote", false);
        assertThat(publish()).containsExactly("ENDPOINTS +remote");
        assertThat(ack(ENDPOINTS)).isEmpty();
        put(ENDPOINTS, "remote", 1);
        assertThat(publish()).containsExactly("ENDPOINTS +remote");
    }

    @Test
    void endsTheWarmingOfAClusterInOrderToRemoveIt() {
        start();
        addWarmingCluster();
        remove(CLUSTER, "remote");
        remove(ENDPOINTS, "remote");
        assertThat(publish()).containsExactly("ENDPOINTS +remote");
        assertThat(ack(ENDPOINTS)).isEmpty();
        assertThat(ack(CLUSTER)).containsExactly("CLUSTER -remote");
    }

    @Test
    void neverEmptiesTheEndpointsOfAReconnectingProxy() {
        lose(ENDPOINTS, "db", false);
        publish();
        assertThat(subscribe(ENDPOINTS, Map.of("db", "x"), "db")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LISTENER", "ROUTE"})
    void keepsAClusterWhileEnvoyRejectsTheUpdateThatStopsUsingIt(ResourceType type) {
        start();
        remove(CLUSTER, "db");
        put(type, "db", 2);
        assertThat(publish()).contains(type + " +db");
        assertThat(reply(type, "bad")).isEmpty();
        assertThat(ack(ROUTE)).isEmpty();
        put(type, "db", 3);
        assertThat(publish()).contains(type + " +db");
        assertThat(ack(LISTENER)).isEmpty();
        assertThat(ack(ROUTE)).containsExactly("CLUSTER -db");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void actsOnNewIntentionsWhileAnotherInputHidesThePolicy(boolean buildable) {
        loaded = new LoadedIntentions(Set.of("web"), Map.of("web", List.of()));
        startWithPublicListener();
        addWarmingCluster();
        if (buildable) {
            putPublicListener("loading");
        } else {
            lose(LISTENER, "public", false);
        }
        policy = "";
        assertThat(publish()).isEmpty();

        loaded = new LoadedIntentions(Set.of("web", "unloaded"), Map.of("web", List.of(DENY)));
        assertThat(publish()).containsExactly(buildable ? "LISTENER +public" : "LISTENER -public");
        assertThat(ack(LISTENER)).isEmpty();
    }
}

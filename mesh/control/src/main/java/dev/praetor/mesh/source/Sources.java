package dev.praetor.mesh.source;

import dev.praetor.envoy.input.ExposedChecks;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Key;
import dev.praetor.mesh.graph.Inputs;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.protocol.SidecarMethods;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Supplies every {@link Input} of one graph. Confined to the graph's executor. */
final class Sources implements Inputs {

    private final Environment agent;
    private final boolean postQuantum;
    private final InputQueries queries;
    private final GatewayQueries gateways;
    private final PeerQueries peers;
    private final WildcardRules wildcards = new WildcardRules();
    private final InputWatch.Context context;
    private final InputWatch.Context leafContext;

    Sources(Environment agent, Executor executor, SharedTokens tokens, SharedTokens leafTokens, boolean postQuantum) {
        this.postQuantum = postQuantum;
        this.agent = agent;
        this.queries = new InputQueries(agent);
        this.gateways = new GatewayQueries(queries);
        this.peers = new PeerQueries(queries);
        this.context = new InputWatch.Context(executor, tokens, agent.clock(), agent.timers(), agent.random());
        this.leafContext = new InputWatch.Context(executor, leafTokens, agent.clock(), agent.timers(), agent.random());
    }

    @Override
    public <T> Watch watch(Key<T> key, Consumer<Result<T>> sink) {
        Input<?> any = (Input<?>) key;
        return switch (any) {
            case Input.Registration input -> registration(input, input.node(), input.proxyId(), this::proxy, sink);
            case Input.Checks input -> registration(input, input.node(), input.proxyId(), this::checks, sink);
            case Input.Chain input -> query(input, queries.chain(input), sink);
            case Input.Instances input -> query(input, queries.instances(input), sink);
            case Input.QueryInstances input -> query(input, queries.preparedQuery(input), sink);
            case Input.MeshGateways input -> query(input, queries.meshGateways(input), sink);
            case Input.TerminatingGateways input -> query(input, gateways.terminatingGateways(input), sink);
            case Input.PlainInstances input -> query(input, gateways.plainInstances(input), sink);
            case Input.ServiceNames input -> query(input, gateways.serviceNames(), sink);
            case Input.ServiceDefaults input -> query(input, gateways.serviceDefaults(input), sink);
            case Input.WildcardServices input -> query(input, gateways.wildcardServices(input), sink);
            case Input.Datacenters input -> query(input, gateways.datacenters(), sink);
            case Input.FederatedGateways input -> query(input, gateways.federatedGateways(), sink);
            case Input.Servers input -> query(input, gateways.servers(), sink);
            case Input.DnsDomains input -> constant(input, agent.dnsDomains(), sink);
            case Input.Intentions input -> query(input, queries.intentions(input, wildcards), sink);
            case Input.IntentionUpstreams input ->
                query(input, queries.allowedServices(SidecarMethods.INTENTION_UPSTREAMS, input.service()), sink);
            case Input.IntentionDestinations input ->
                query(
                        input,
                        queries.allowedServices(SidecarMethods.INTENTION_UPSTREAMS_DESTINATION, input.service()),
                        sink);
            case Input.DefaultAllow input -> defaultAllow(sinkOf(input, sink));
            case Input.PostQuantum input -> constant(input, postQuantum, sink);
            case Input.Entry input -> query(input, queries.entry(input), sink);
            case Input.Entries input -> query(input, queries.entries(input), sink);
            case Input.Roots input -> query(input, queries.roots(input), sink);
            case Input.Leaf input -> leaf(input, queries.leaf(input), sink);
            case Input.GatewayLeaf input -> leaf(input, queries.gatewayLeaf(), sink);
            case Input.PeerBundles input -> query(input, peers.bundles(input), sink);
            case Input.BundleOfPeer input -> query(input, peers.bundle(input), sink);
            case Input.Imported input -> query(input, peers.imported(input), sink);
            case Input.Imports input -> query(input, peers.imports(), sink);
            case Input.Exports input -> query(input, peers.exports(), sink);
            case Input.DialedPeers input -> query(input, peers.dialedPeers(), sink);
        };
    }

    private Watch defaultAllow(Consumer<Result<Boolean>> sink) {
        DefaultPolicy policy = agent.defaultPolicy();
        Runnable publish = () -> sink.accept(Result.of(policy.allows().getAsBoolean()));
        Runnable remove = policy.onChange().apply(() -> context.executor().execute(publish));
        publish.run();
        return remove::run;
    }

    private Proxy proxy(Registration registration) {
        return Proxy.of(registration.service(), agent.datacenter(), agent.ipv6());
    }

    private ExposedChecks checks(Registration registration) {
        return new ExposedChecks(registration.checkPaths(), agent.address());
    }

    private <T> Watch query(Input<T> input, InputQuery<?, T> query, Consumer<?> sink) {
        return InputWatch.start(input, query, sinkOf(input, sink), context);
    }

    private <T> Watch leaf(Input<T> input, InputQuery<?, T> query, Consumer<?> sink) {
        return InputWatch.start(input, query, sinkOf(input, sink), leafContext);
    }

    private static <T> Watch constant(Input<T> input, T value, Consumer<?> sink) {
        sinkOf(input, sink).accept(Result.of(value));
        return Watch.NONE;
    }

    private <T> Watch registration(
            Input<T> input, String node, String proxyId, Function<Registration, T> reduce, Consumer<?> sink) {
        Consumer<Result<T>> typed = sinkOf(input, sink);
        return agent.registrations()
                .watch(
                        node,
                        proxyId,
                        found -> context.executor()
                                .execute(() -> typed.accept(
                                        found.map(reduce).map(Result::of).orElseGet(() -> Result.waitingFor(input)))));
    }

    /** Restores the link between the types of a key and its sink, which a switch loses. */
    @SuppressWarnings({"unchecked", "UnusedVariable"})
    private static <T> Consumer<Result<T>> sinkOf(Input<T> input, Consumer<?> sink) {
        return (Consumer<Result<T>>) sink;
    }
}

package dev.praetor.agent.stream;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.agent.limit.Calls;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.http2.GrpcObserver;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Router;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.delivery.ServerProbe;
import dev.praetor.rpc.select.ServerHealth;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client agent's {@link ServiceReads}, with {@link LocalReads} and {@link DnsFallback} unless a setting has disabled
 * them. Thread-safe.
 */
public final class ClientReads implements AutoCloseable {

    /**
     * The parts of the agent that the steps use.
     *
     * @param permissions resolves tokens from the agent's ACL cache
     * @param random must be thread-safe
     */
    public record Context(
            String datacenter,
            LocalPermissions permissions,
            Metrics metrics,
            Clock clock,
            Timers timers,
            RandomGenerator random) {}

    /**
     * The ways to reach the servers.
     *
     * @param calls the rest of the request chain
     * @param health selects the server, and moves the streams when it goes bad
     */
    public record Servers(Calls calls, Dialer dialer, ServerHealth health, ServerProbe probe) {}

    private final Router router;
    private final Router dnsRouter;
    private final ServerOutage outage;
    private final ServiceReads services;
    private final @Nullable OutageCopies outageCopies;

    public ClientReads(RuntimeConfig config, Context agent, Servers servers, GrpcObserver observer) {
        outage = new ServerOutage(servers.health()::anyResponds, agent.clock(), agent.timers(), agent.random());
        Calls calls = servers.calls();
        boolean enabled = config.get(RpcKeys.USE_LOCAL_READS);
        boolean downPolicyDenies = config.remoteAcls().downPolicy().equals("deny");
        BooleanSupplier deniesInOutage =
                () -> downPolicyDenies && !agent.permissions().isOff();
        SeenIndexes seen = new SeenIndexes(agent.datacenter(), agent.clock());
        if (enabled) {
            calls.observe(seen);
        }
        calls.observe(outage);
        OutageCopies copies = enabled
                ? new OutageCopies(
                        agent,
                        calls,
                        seen,
                        config.remoteAcls().ttls().token(),
                        HeapShare.LAST_DNS_RESULTS.bytes(),
                        outage::isOngoing)
                : null;
        outageCopies = copies;
        if (copies != null) {
            calls.observe(copies);
        }
        ServiceReads.Streams streams = new ServiceReads.Streams(
                new ServerStreams(servers.dialer(), servers.health(), observer),
                _ -> true,
                onEventLoops(agent.timers(), servers.dialer()),
                agent.random());
        services = new ServiceReads(config, calls, _ -> true, agent.clock(), streams);
        StreamedHealth streamed = services.views();
        Router forDns;
        if (enabled && streamed != null) {
            streamed.onState((key, state) -> {
                if (!key.isLocal()) {
                    return;
                }
                seen.note(key, state.index(), state.updated());
                if (copies != null) {
                    copies.streamed(key, state);
                }
            });
            LocalReads local = new LocalReads(
                    streamed,
                    server -> servers.probe().read(server, true),
                    agent,
                    seen,
                    copies == null ? _ -> {} : copies::forget);
            calls.observe(local);
            router = services.router().with(HealthMethods.SERVICE_NODES, _ -> local::call);
            forDns = services.router().with(HealthMethods.SERVICE_NODES, _ -> local::callForDns);
        } else {
            router = services.router();
            forDns = router;
        }
        dnsRouter = copies == null ? forDns : new DnsFallback(forDns, copies, outage, agent, deniesInOutage);
    }

    /** Returns timers that wait for a busy event loop, where the response that they time out may already have arrived. */
    private static Timers onEventLoops(Timers timers, Dialer dialer) {
        Executor loops = SerialExecutor.draining("stream", dialer.loops().group());
        return (delay, task) -> timers.schedule(delay, () -> loops.execute(task));
    }

    public Router router() {
        return router;
    }

    /** Returns the router for DNS. Its stale reads must set {@code maxStaleDuration}, where zero is a bound too. */
    public Router dnsRouter() {
        return dnsRouter;
    }

    /** Returns whether DNS currently uses its last known results, because no server responds. */
    public boolean isInOutage() {
        return outage.isOngoing();
    }

    @Override
    public void close() {
        outage.close();
        services.close();
        if (outageCopies != null) {
            outageCopies.close();
        }
    }
}

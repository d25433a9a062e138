package dev.praetor.client.context;

import dev.praetor.client.EndedException;
import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.MetricsReporter;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.watch.Decoder;
import dev.praetor.client.watch.LiveWatch;
import dev.praetor.client.watch.Permission;
import dev.praetor.client.watch.PermissionCheck;
import dev.praetor.client.watch.Visibility;
import dev.praetor.client.watch.WatchLoops;
import dev.praetor.client.watch.WatchQuery;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The context shared by the key, service, configuration and lock APIs. Immutable.
 *
 * @param listeners runs user listeners
 * @param workers runs blocking tasks
 * @param resources the resources to release on close
 * @param datacenter the target datacenter, or empty for the agent's own
 * @param stale whether any server may serve reads
 */
public record Cluster(
        Agents agents,
        Calls calls,
        WatchLoops loops,
        Executor listeners,
        ExecutorService workers,
        OpenResources resources,
        String datacenter,
        boolean stale) {

    /** Returns a copy that targets another datacenter. */
    public Cluster withDatacenter(String other) {
        return new Cluster(agents, calls, loops, listeners, workers, resources, other, stale);
    }

    /** Returns a copy that allows or forbids stale reads. */
    public Cluster withStale(boolean allowed) {
        return new Cluster(agents, calls, loops, listeners, workers, resources, datacenter, allowed);
    }

    public MetricsReporter metrics() {
        return agents.exchanges().metrics();
    }

    /** Sends a request and returns the response. Throws if the agent rejects the request. */
    public AgentResponse call(Request request, RetryPolicy retryPolicy) {
        return calls.callExpectingSuccess(inDatacenter(request), retryPolicy);
    }

    /** Sends a request and returns the response, even if it is a rejection. */
    public AgentResponse send(Request request, RetryPolicy retryPolicy) {
        return calls.call(inDatacenter(request), retryPolicy);
    }

    /** Reads a list. Throws if ACLs made the result misleading. */
    public AgentResponse read(Request request, Visibility visibility) {
        AgentResponse response = call(request, RetryPolicy.ALWAYS);
        PermissionCheck permissions = new PermissionCheck(agents);
        if (permissions.mayBeFiltered(response)) {
            Set<Permission> missing =
                    Calls.await(permissions.missing(inDatacenter(request), visibility.required(null, response)));
            if (!missing.isEmpty()) {
                throw PermissionCheck.denied(missing);
            }
        }
        return response;
    }

    /** Watches the result of a read. */
    public <T> LiveWatch<T> watch(Request read, Visibility visibility, Function<AgentResponse, T> value) {
        return watch(read, listeners, visibility, (response, warnings) -> value.apply(response), null);
    }

    /**
     * Watches the result of a read.
     *
     * @param listenerExecutor runs the listeners
     * @param fallback the value to use if no agent responds within the call timeout, or null for none
     */
    public <T> LiveWatch<T> watch(
            Request read, Executor listenerExecutor, Visibility visibility, Decoder<T> decoder, @Nullable T fallback) {
        LiveWatch<T> watch =
                new LiveWatch<>(loops, WatchQuery.forRead(inDatacenter(read)), listenerExecutor, decoder, visibility);
        if (workers.isShutdown()) {
            watch.onEnd(new EndedException("The client is closed."));
        }
        // Going through the client thread puts this timer after the one that recalls last-known data.
        agents.thread().execute(() -> agents.thread().after(agents.timeout(), () -> watch.timeOut(fallback)));
        return watch;
    }

    /** Adds the target datacenter and the consistency mode to a request. */
    public Request inDatacenter(Request request) {
        Request routed = datacenter.isEmpty() || request.has("dc") ? request : request.with("dc", datacenter);
        return stale && request.isRead() && !request.has("consistent") ? routed.with("stale", "") : routed;
    }
}

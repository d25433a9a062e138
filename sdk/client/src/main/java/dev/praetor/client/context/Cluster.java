package dev.praetor.client.context;

import dev.praetor.client.EndedException;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Versioned;
import dev.praetor.client.http.Addresses;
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
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The context shared by the key, service, configuration and lock APIs. Thread-safe.
 *
 * @param listeners runs user listeners
 * @param workers runs blocking tasks
 * @param resources the resources to release on close
 * @param datacenter the target datacenter, or empty for the agent's own
 * @param stale whether any server may serve reads
 * @param at the past time that reads return, or empty for the present
 * @param reads the responses behind the versioned values that the application still holds, which lack the stored text
 */
public record Cluster(
        Agents agents,
        Calls calls,
        WatchLoops loops,
        Executor listeners,
        ExecutorService workers,
        OpenResources resources,
        String datacenter,
        boolean stale,
        String at,
        Map<Versioned<?>, AgentResponse> reads) {

    public Cluster(
            Agents agents,
            Calls calls,
            WatchLoops loops,
            Executor listeners,
            ExecutorService workers,
            OpenResources resources,
            String datacenter,
            boolean stale,
            String at) {
        this(
                agents,
                calls,
                loops,
                listeners,
                workers,
                resources,
                datacenter,
                stale,
                at,
                Collections.synchronizedMap(new WeakHashMap<>()));
    }

    /** Returns a copy that targets another datacenter. */
    public Cluster withDatacenter(String other) {
        return new Cluster(agents, calls, loops, listeners, workers, resources, other, stale, at);
    }

    /** Returns a copy that allows or forbids stale reads. */
    public Cluster withStale(boolean allowed) {
        return new Cluster(agents, calls, loops, listeners, workers, resources, datacenter, allowed, at, reads);
    }

    /** Returns a read-only copy that reads the state at a past time. */
    public Cluster withTime(Instant time) {
        return new Cluster(
                agents, calls, loops, listeners, workers, resources, datacenter, stale, time.toString(), reads);
    }

    /** Returns a copy whose calls use other agents or another timeout. */
    public Cluster withAgents(Agents other) {
        return new Cluster(other, new Calls(other), loops, listeners, workers, resources, datacenter, stale, at, reads);
    }

    /** Returns this cluster, or throws if it is a view of the past. */
    public Cluster requirePresent() {
        if (!at.isEmpty()) {
            throw new IllegalStateException("The view of " + at
                    + " can only read keys, services, nodes and config entries. It cannot write or watch.");
        }
        return this;
    }

    /**
     * Returns a copy that uses only one agent, which supports a feature, as do all servers. Failing over to another
     * agent would be unsafe, because one without the feature ignores its parameters.
     *
     * @throws RefusedException if the feature is not supported
     */
    public Cluster requireFeature(String feature) {
        AgentResponse features = send(Request.get("/v1/praetor/features"), RetryPolicy.ALWAYS);
        Addresses addresses = agents.addresses();
        if (addresses.size() > 1) {
            return withAgents(agents.withOnly(addresses.get(addresses.latest())))
                    .requireFeature(feature);
        }
        if (features.status() == 404
                || !features.requireSuccess(Request.get("/v1/praetor/features"))
                        .list()
                        .contains(feature)) {
            throw unsupported(feature);
        }
        return this;
    }

    /** Returns the exception for an agent or servers that lack a Praetor feature. */
    public static RefusedException unsupported(String feature) {
        return new RefusedException("The agent or a server does not support the feature \"" + feature
                + "\". Consul and older Praetor releases lack it.");
    }

    /** Returns a response, or throws if this is a view of the past and the response describes the present. */
    public AgentResponse requireTime(AgentResponse response) {
        if (!at.isEmpty()
                && (response.status() == 200 || response.status() == 404)
                && response.header("x-praetor-at").isEmpty()) {
            throw new RefusedException("The agent cannot read this at " + at
                    + ". Only Praetor has history, and only of keys, services, nodes and config entries.");
        }
        return response;
    }

    /** Returns whether the client is closed. Its thread and its workers stop a moment later. */
    public boolean isClosed() {
        return loops.isClosed();
    }

    public MetricsReporter metrics() {
        return agents.exchanges().metrics();
    }

    /** Sends a request and returns the response. Throws if the agent rejects the request. */
    public AgentResponse call(Request request, RetryPolicy retryPolicy) {
        return send(request, retryPolicy).requireSuccess(inDatacenter(request));
    }

    /** Sends a request and returns the response, even if it is a rejection. */
    public AgentResponse send(Request request, RetryPolicy retryPolicy) {
        AgentResponse response = requireTime(calls.call(inDatacenter(request), retryPolicy));
        if (response.isFiltered() && response.isEmpty()) {
            requireResolvedToken(request);
        }
        return response;
    }

    /** Throws if ACLs hid the results of a read only because no server could resolve the token. */
    public void requireResolvedToken(Request read) {
        Calls.await(new PermissionCheck(agents).requireResolvedToken(inDatacenter(read)));
    }

    /** Reads a list. Throws if ACLs made the result misleading. */
    public AgentResponse read(Request request, Visibility visibility) {
        return requireVisible(request, call(request, RetryPolicy.ALWAYS), visibility);
    }

    /** Returns the response to a read of a list, or throws if ACLs made it misleading. */
    public AgentResponse requireVisible(Request request, AgentResponse response, Visibility visibility) {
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
        return start(WatchQuery.forRead(inDatacenter(read)), listenerExecutor, visibility, decoder, fallback);
    }

    /** Watches the result of a read without the last known data, so that every value comes from an agent. */
    public <T> LiveWatch<T> watchUncached(Request read, Visibility visibility, Decoder<T> decoder) {
        return watchUncached(read, listeners, visibility, decoder);
    }

    /** Like {@link #watchUncached(Request, Visibility, Decoder)}, with another executor for the listeners. */
    public <T> LiveWatch<T> watchUncached(
            Request read, Executor listenerExecutor, Visibility visibility, Decoder<T> decoder) {
        return start(WatchQuery.forRead(inDatacenter(read)).uncached(), listenerExecutor, visibility, decoder, null);
    }

    private <T> LiveWatch<T> start(
            WatchQuery query,
            Executor listenerExecutor,
            Visibility visibility,
            Decoder<T> decoder,
            @Nullable T fallback) {
        requirePresent();
        LiveWatch<T> watch = new LiveWatch<>(loops, query, listenerExecutor, decoder, visibility);
        if (isClosed()) {
            watch.onEnd(new EndedException("The client is closed."));
        }
        // Going through the client thread puts this timer after the one that recalls last-known data.
        agents.thread().execute(() -> agents.thread().after(agents.timeout(), () -> watch.timeOut(fallback)));
        return watch;
    }

    /** Adds the target datacenter, the consistency mode and the past time to a request. */
    public Request inDatacenter(Request request) {
        Request routed = datacenter.isEmpty() || request.has("dc") ? request : request.with("dc", datacenter);
        if (!request.isRead()) {
            requirePresent();
        } else if (!at.isEmpty()) {
            routed = routed.with("at", at);
        }
        return stale && request.isRead() && !request.has("consistent") ? routed.with("stale", "") : routed;
    }
}

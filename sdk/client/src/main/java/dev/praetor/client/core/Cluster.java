package dev.praetor.client.core;

import dev.praetor.client.http.AgentResponse;
import dev.praetor.client.http.Agents;
import dev.praetor.client.http.Calls;
import dev.praetor.client.http.Request;
import dev.praetor.client.http.RetryPolicy;
import dev.praetor.client.watch.LiveWatch;
import dev.praetor.client.watch.WatchLoops;
import dev.praetor.client.watch.WatchQuery;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;

/**
 * The context shared by the key, service, configuration and lock APIs. Immutable.
 *
 * @param listeners runs user listeners
 * @param workers runs blocking tasks
 * @param belongings the resources to release on close
 * @param datacenter the target datacenter, or empty for the agent's own
 */
public record Cluster(
        Agents agents,
        Calls calls,
        WatchLoops loops,
        Executor listeners,
        ExecutorService workers,
        OpenResources belongings,
        String datacenter) {

    /** Returns a copy that targets another datacenter. */
    public Cluster in(String other) {
        return new Cluster(agents, calls, loops, listeners, workers, belongings, other);
    }

    /** Sends a request and returns the response. Throws if the agent rejects the request. */
    public AgentResponse call(Request request, RetryPolicy repeat) {
        return calls.callFine(there(request), repeat);
    }

    /** Sends a request and returns the response, even if it is a rejection. */
    public AgentResponse ask(Request request, RetryPolicy repeat) {
        return calls.call(there(request), repeat);
    }

    /** Watches the result of a read. */
    public <T> LiveWatch<T> watch(Request read, Function<AgentResponse, T> value) {
        return watch(read, listeners, value);
    }

    /** Watches the result of a read, calling listeners on the given executor. */
    public <T> LiveWatch<T> watch(Request read, Executor calledOn, Function<AgentResponse, T> value) {
        return new LiveWatch<>(loops, WatchQuery.about(there(read)), calledOn, value);
    }

    /** Runs a task after one call timeout, once a watch that was just started has fallen back to last-known data. */
    public void afterOneCall(Runnable task) {
        // Going through the client thread puts this timer after the one set by the new watch's loop.
        agents.thread().execute(() -> agents.thread().after(agents.limit(), task));
    }

    /** Adds the target datacenter to a request. */
    public Request there(Request request) {
        return datacenter.isEmpty() ? request : request.with("dc", datacenter);
    }
}

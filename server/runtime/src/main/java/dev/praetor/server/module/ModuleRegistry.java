package dev.praetor.server.module;

import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.leader.LeaderTask;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Receives what a {@link ServerModule} adds to a server. Valid only during {@link ServerModule#register}. */
public interface ModuleRegistry {

    /** Implements an RPC method. The server enforces the method's required permissions before each call. */
    default <Q, R> void method(Method<Q, R> method, ServiceMethod<Q, R> endpoint) {
        method(method, () -> {}, endpoint);
    }

    /**
     * Implements an RPC method that is not always available.
     *
     * @param precondition runs before the permission check; throws {@link RpcException} if the method is unavailable
     */
    <Q, R> void method(Method<Q, R> method, Runnable precondition, ServiceMethod<Q, R> endpoint);

    /**
     * Adds a task that runs while this server is the leader, and returns it. Tasks start in the order in which they
     * were added.
     *
     * @param name identifies the task in the log and in the metric {@code task.failed}
     * @param factory creates the task from the executor that it must use; an exception on that executor restarts it
     */
    <T extends LeaderTask> T leaderTask(String name, Function<Executor, T> factory);

    /** Like {@link #leaderTask}, for a task that manages Raft itself and so runs in every phase of a migration. */
    <T extends LeaderTask> T raftTask(String name, Function<Executor, T> factory);

    /** Runs an action once all modules are registered, before any leader task starts. */
    void onStart(Runnable action);

    /** Runs an action at shutdown, while Raft is still running. It must be idempotent. */
    void beforeRaftStops(Runnable action);

    /** Runs an action at shutdown, after the last commit. It must be idempotent. */
    void afterRaftStops(Runnable action);
}

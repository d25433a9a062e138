package dev.praetor.server.module;

/**
 * One feature's part of a server, such as KV or sessions. The server calls each method once, on the thread that starts
 * it.
 */
@FunctionalInterface
public interface ServerModule {

    /** Adds commit listeners. Called before Raft starts, so that they also see the entries replayed from disk. */
    default void addListeners(CommitListeners listeners) {}

    /** Adds RPC methods and leader tasks. Called after Raft has started and before any request is served. */
    void register(ModuleRegistry registry, ServerContext context);
}

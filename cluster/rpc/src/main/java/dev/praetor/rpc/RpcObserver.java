package dev.praetor.rpc;

/** Receives server port events for metrics (metrics.md, {@code rpc.*}). Called on event loops; must not block. */
public interface RpcObserver {

    /** Discards all events. */
    RpcObserver NONE = new RpcObserver() {};

    /** A connection was accepted ({@code rpc.accept_conn}). */
    default void accepted() {}

    /** A connection was handed to Raft ({@code rpc.raft_handoff}). */
    default void handedToRaft() {}

    /** A request was received ({@code rpc.request}). */
    default void called() {}

    /** A stream was closed because of an invalid request ({@code rpc.request_error}). */
    default void undecodable() {}
}

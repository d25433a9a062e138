package dev.praetor.consensus.jraft.rpc;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * Carries Raft messages between members, which are identified by their persistent IDs. The transport resolves addresses
 * itself, so they can change. Requests of one type between two members arrive in order or not at all, and control
 * messages ({@link RaftMessage#control}) do not queue behind others. Thread-safe and non-blocking.
 */
public interface RaftTransport {

    /**
     * Handles requests from other members. Called on the transport's threads, one request at a time per sender and
     * lane.
     */
    @FunctionalInterface
    interface Handler {

        /** Called on the transport's threads when one of a member's inbound connections (at most two) closes. */
        default void closed(String from) {}

        /**
         * Handles a protobuf request and calls {@code response} once, from any thread, with the response. Must not
         * block for long.
         */
        void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response);
    }

    /** Receives the result of a request. Exactly one method is called, on the transport's threads. */
    interface ResponseCallback {

        void received(byte[] response);

        /** The request may or may not have arrived. */
        void failed(String reason, boolean timedOut);
    }

    /** A registered handler. */
    interface Registration {

        /** No request reaches the handler after this returns. */
        void close();

        /** Returns the single thread that carries this member's log entries. Its tasks must not block for long. */
        ScheduledExecutorService dataExecutor();
    }

    /**
     * Registers the handler for requests to a member.
     *
     * @param identity the member's cluster; no messages are exchanged with members of other clusters
     */
    Registration serve(String memberId, ClusterIdentity identity, Handler handler);

    /** Sends a request from a registered member to another member. */
    void send(String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback response);

    /** Reports the number of entries in the next request to a member, for metrics. */
    default void appending(String to, int entries) {}

    /** Returns whether a connection exists or may be attempted now. False during the backoff after a failed attempt. */
    boolean connected(String from, String to);

    /**
     * Checks whether a member's process has certainly exited: its host is reachable but nothing is listening at its
     * address.
     *
     * @param gone called once, on the transport's threads; false if the result is inconclusive
     */
    default void probe(String to, Consumer<Boolean> gone) {
        gone.accept(false);
    }

    /** Closes the connections to a member. The next request reconnects. */
    void disconnect(String from, String to);

    /** Closes all connections, so that peers must present their cluster IDs again. */
    default void disconnectAll() {}
}

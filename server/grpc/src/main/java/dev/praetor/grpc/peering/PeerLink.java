package dev.praetor.grpc.peering;

import dev.praetor.grpc.Status;

/** The sending side of a replication stream, on either end. Thread-safe. */
interface PeerLink {

    /** Sends framed messages and runs an action once they are written. Only one batch may be outstanding. */
    void send(byte[] messages, Runnable written);

    /** Tells the peer that no more messages follow. */
    void finish();

    /** Ends the stream and releases its connection. Idempotent. */
    void close(Status status);
}

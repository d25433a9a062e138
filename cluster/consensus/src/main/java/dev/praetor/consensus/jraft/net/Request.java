package dev.praetor.consensus.jraft.net;

import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;

/**
 * An outbound request.
 *
 * @param deadline when the request times out, by {@link System#nanoTime}
 */
record Request(RaftMessage kind, byte[] payload, long deadline, RaftTransport.ResponseCallback response) {

    boolean expired(long now) {
        return now - deadline >= 0;
    }
}

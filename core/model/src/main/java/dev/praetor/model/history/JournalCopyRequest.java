package dev.praetor.model.history;

import dev.praetor.model.request.ServerClaim;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * Requests older records for a server that lacks them, newest first.
 *
 * @param server the node ID of the requesting server
 * @param ticket a random value that the requesting server confirms when its peer calls back
 * @param section the number of the journal section
 * @param applied the requesting server's index; the peer must have reached it, so that it knows the same erasures
 * @param through the highest index to return
 * @param after the cursor from the previous page; empty for the first page
 * @param acceptsEvictions always true; a server of the previous release compares it when its peer calls back
 */
@GoStruct("JournalCopyRequest")
public record JournalCopyRequest(
        String server,
        String ticket,
        int section,
        @Unsigned long applied,
        @Unsigned long through,
        String after,
        boolean acceptsEvictions)
        implements ServerClaim {

    @Override
    public String sender() {
        return server;
    }

    @Override
    public String secret() {
        return ticket;
    }

    /** Omits the ticket. */
    @Override
    public String toString() {
        return "JournalCopyRequest[server=" + server + ", section=" + section + "]";
    }
}

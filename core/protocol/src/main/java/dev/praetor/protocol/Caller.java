package dev.praetor.protocol;

import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.request.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * The origin of an RPC. The token is always part of the request itself.
 *
 * @param source the source address, for rate limits; empty if the request came from this process
 * @param client the origin that history attributes a write to
 * @param certifiedNode the enrolled node whose certificate the connection to this server has presented; empty if none
 * @param ticket the identity of a write that its first agent may repeat
 */
public record Caller(
        String source,
        WriteOrigin client,
        String certifiedNode,
        @Nullable Ticket ticket) {

    public Caller(String source, WriteOrigin client, String certifiedNode) {
        this(source, client, certifiedNode, null);
    }

    public Caller(String source, WriteOrigin client) {
        this(source, client, "");
    }

    public Caller(String source) {
        this(source, new WriteOrigin(source, ""));
    }

    /** This process itself. */
    public static final Caller SELF = new Caller("");

    public Caller with(Ticket newTicket) {
        return new Caller(source, client, certifiedNode, newTicket);
    }
}

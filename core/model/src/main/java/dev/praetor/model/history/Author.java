package dev.praetor.model.history;

import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;

/**
 * Who caused a change.
 *
 * @param cause one of this class's causes; empty for a write by a release that recorded no authors
 * @param accessorId the token's accessor; empty without ACLs and for the anonymous token
 * @param description the author's {@linkplain AuthorNames name} at the time of the change
 * @param address the IP address of the HTTP client, or of the agent that sent the RPC
 * @param node the agent that received the request; empty for a write by a release that did not record it
 * @param message the caller's description of a sync, such as a commit ID; otherwise empty
 */
public record Author(String cause, String accessorId, String description, String address, String node, String message) {

    public static final String REQUEST = "request";
    public static final String SESSION = "session";
    public static final String ROLLBACK = "rollback";
    public static final String SYNC = "sync";

    public static final Author UNKNOWN = new Author("", "", "", "");

    /** The servers themselves, as when they mark a node as failed or replicate from the primary datacenter. */
    public static final Author CLUSTER = new Author("cluster", "", "", "");

    /** The expiry of a key. */
    public static final Author TTL = new Author("ttl", "", "", "");

    /** The result of running a health check. */
    public static final Author PROBE = new Author("probe", "", "", "");

    /** A TTL check that was not updated in time. */
    public static final Author CHECK_TTL = new Author("check-ttl", "", "", "");

    public Author(String cause, String accessorId, String description, String address) {
        this(cause, accessorId, description, address, "");
    }

    public Author(String cause, String accessorId, String description, String address, String node) {
        this(cause, accessorId, description, address, node, "");
    }

    public Author withCause(String newCause) {
        return new Author(newCause, accessorId, description, address, node, message);
    }

    public Author withMessage(String newMessage) {
        return new Author(cause, accessorId, description, address, node, newMessage);
    }

    /** Returns the author as callers without {@code acl:read} see it. */
    public Author redacted() {
        return new Author(cause, accessorId, AuthorNames.redact(description), "", "", message);
    }

    /** Writes all but the node and the message as four msgpack values. Raft log entries and journals store this encoding. */
    public void write(MsgpackWriter out) {
        out.string(cause);
        out.string(accessorId);
        out.string(description);
        out.string(address);
    }

    public static Author read(MsgpackReader in) {
        return new Author(in.string(), in.string(), in.string(), in.string());
    }

    /** Writes the node, unless nothing needs it. It follows the values that releases without it read. */
    public void writeNode(MsgpackWriter out) {
        if (!node.isEmpty() || !message.isEmpty()) {
            out.string(node);
        }
    }

    /** Returns this author with the node that {@link #writeNode} wrote. */
    public Author readNode(MsgpackReader in) {
        return in.hasRemaining() ? new Author(cause, accessorId, description, address, in.string(), message) : this;
    }

    /** Writes the message, if any. It must be the last value of a log entry or record. */
    public void writeMessage(MsgpackWriter out) {
        if (!message.isEmpty()) {
            out.string(message);
        }
    }

    /** Returns this author with the message that {@link #writeMessage} wrote. */
    public Author readMessage(MsgpackReader in) {
        return in.hasRemaining() ? withMessage(in.string()) : this;
    }
}

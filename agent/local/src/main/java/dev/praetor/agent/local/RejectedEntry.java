package dev.praetor.agent.local;

/**
 * A definition of this agent that the catalog does not take.
 *
 * @param description such as {@code service web-1}
 * @param serviceName the service that a caller must be able to read to see this; empty for the node and its checks
 */
public record RejectedEntry(String description, String serviceName, String reason) {

    /** The description of the node itself. */
    public static final String NODE = "the node";

    /** Returns the entry and the reason on one line. */
    public String summary() {
        return description + " (" + reason.strip().replaceAll("\\s+", " ") + ")";
    }
}

package dev.praetor.model.history;

import org.jspecify.annotations.Nullable;

/**
 * Where a write entered the cluster. History records it; never use it for access control. Unknown parts are empty.
 *
 * @param address the IP address of the HTTP client, or of the agent that made the write itself
 * @param node the name of the agent that received the request
 */
public record WriteOrigin(String address, String node) {

    public static final WriteOrigin UNKNOWN = new WriteOrigin("", "");

    /** The longest IPv6 address, with a zone. */
    private static final int MAX_ADDRESS_LENGTH = 64;

    private static final int MAX_NODE_LENGTH = 255;

    /** Returns the origin that another agent reports, without the parts that are missing or malformed. */
    public static WriteOrigin reported(@Nullable String address, @Nullable String node) {
        return new WriteOrigin(
                address != null
                                && address.length() <= MAX_ADDRESS_LENGTH
                                && address.chars().allMatch(each -> each > ' ' && each < 0x7f)
                        ? address
                        : "",
                node != null && node.length() <= MAX_NODE_LENGTH ? node : "");
    }
}

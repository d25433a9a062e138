package dev.praetor.agent.acl;

import dev.praetor.server.auth.remote.AclCalls;
import org.jspecify.annotations.Nullable;

/**
 * A server's denial of one of the agent's own requests.
 *
 * @param accessor identifies the token in the log, as in Consul; empty if the token does not exist
 */
public record AclDenial(String accessor) {

    private static final String ACCESSOR = "AccessorID '";

    /** Parses an ACL error. Returns {@code null} for any other error. */
    public static @Nullable AclDenial of(Throwable error) {
        String text = String.valueOf(error.getMessage());
        if (text.contains("ACL not found")) {
            return new AclDenial("");
        }
        if (!text.contains(AclCalls.DENIED)) {
            return null;
        }
        int start = text.indexOf(ACCESSOR) + ACCESSOR.length();
        int end = text.indexOf('\'', start);
        return new AclDenial(text.contains(ACCESSOR) && end > start ? text.substring(start, end) : "anonymous token");
    }
}

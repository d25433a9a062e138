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
        String message = String.valueOf(error.getMessage());
        if (message.contains("ACL not found")) {
            return new AclDenial("");
        }
        if (!message.contains(AclCalls.DENIED)) {
            return null;
        }
        int start = message.indexOf(ACCESSOR) + ACCESSOR.length();
        int end = message.indexOf('\'', start);
        return new AclDenial(
                message.contains(ACCESSOR) && end > start ? message.substring(start, end) : "anonymous token");
    }
}

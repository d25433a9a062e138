package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a sequence of reports from one server to the leader.
 *
 * @param server the reporting server's node ID
 * @param secret a random value that the server confirms when the leader calls back
 */
@GoStruct("ReportSession")
public record ReportSession(String server, String secret) {

    /** Compares the secrets in constant time. */
    public boolean matches(@Nullable ReportSession other) {
        return other != null
                && server.equals(other.server)
                && MessageDigest.isEqual(
                        secret.getBytes(StandardCharsets.UTF_8), other.secret.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "ReportSession[" + server + "]";
    }
}

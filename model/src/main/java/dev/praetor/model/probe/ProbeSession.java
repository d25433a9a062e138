package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a sequence of syncs between the leader and one server.
 *
 * @param leader the leader's node ID
 * @param server the probing server's node ID
 * @param secret a random value that the leader confirms when the server calls back
 */
@GoStruct("ProbeSession")
public record ProbeSession(String leader, String server, String secret) {

    /** Compares the secrets in constant time. */
    public boolean matches(@Nullable ProbeSession other) {
        return other != null
                && leader.equals(other.leader)
                && server.equals(other.server)
                && MessageDigest.isEqual(
                        secret.getBytes(StandardCharsets.UTF_8), other.secret.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "ProbeSession[" + server + "]";
    }
}

package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The secrets of a peering. Unused ones are empty.
 *
 * @param establishment the single-use secret in the latest token
 * @param active authenticates the stream
 * @param pending was issued to the dialer, and replaces the active secret when a stream first presents it
 */
@GoStruct("PeeringSecrets")
public record PeeringSecrets(String peeringId, String establishment, String active, String pending) {

    /** Compares in constant time. An empty secret matches nothing. */
    public static boolean matches(String stored, String presented) {
        return !stored.isEmpty()
                && MessageDigest.isEqual(
                        presented.getBytes(StandardCharsets.UTF_8), stored.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "PeeringSecrets[" + peeringId + "]";
    }
}

package dev.praetor.model.request;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** A record that claims to come from a server. The receiver calls that server back to confirm it. */
public interface ServerClaim {

    /** Returns the node ID of the server that must confirm this claim. */
    String sender();

    /** Returns a random value that only the sender and the receiver know. */
    String secret();

    /** Compares the secrets in constant time, and the other fields only if the secrets are equal. */
    default boolean matches(@Nullable ServerClaim other) {
        return other != null
                && MessageDigest.isEqual(
                        secret().getBytes(StandardCharsets.UTF_8),
                        other.secret().getBytes(StandardCharsets.UTF_8))
                && equals(other);
    }
}

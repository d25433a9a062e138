package dev.praetor.envoy.input;

import dev.praetor.model.config.intention.IntentionJWTRequirement;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.intention.Intention;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of an intention that proxies enforce.
 *
 * @param action {@code allow} or {@code deny}; empty if the intention has permissions
 */
public record IntentionRule(
        String source,
        String sourcePeer,
        String destination,
        String action,
        List<IntentionPermission> permissions,
        @Nullable IntentionJWTRequirement jwt,
        int precedence) {

    public static IntentionRule of(Intention intention) {
        return new IntentionRule(
                intention.sourceName(),
                intention.sourcePeer(),
                intention.destinationName(),
                intention.action(),
                Objects.requireNonNullElse(intention.permissions(), List.of()),
                intention.jwt(),
                intention.precedence());
    }

    /** Returns the same rule for a peer's source of that name. */
    public IntentionRule forPeer(String peer) {
        return new IntentionRule(source, peer, destination, action, permissions, jwt, precedence);
    }
}

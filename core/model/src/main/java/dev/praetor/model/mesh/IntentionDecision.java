package dev.praetor.model.mesh;

import dev.praetor.model.wire.GoStruct;

/**
 * Whether one service may connect to another, and why.
 *
 * @param hasPermissions whether the matching intention decides per request, in which case {@code allowed} is false
 * @param hasExact whether the matching intention names both services
 */
@GoStruct("IntentionDecisionSummary")
public record IntentionDecision(
        boolean allowed, boolean hasPermissions, String externalSource, boolean hasExact, boolean defaultAllow) {

    /** Returns whether at least some requests may be allowed. */
    public boolean mayConnect() {
        return allowed || hasPermissions;
    }
}

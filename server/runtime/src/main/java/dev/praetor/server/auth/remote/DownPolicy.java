package dev.praetor.server.auth.remote;

import dev.praetor.model.acl.rule.Authorizer;

/** How tokens are resolved while no server responds: {@code acl.down_policy} (semantics.md 11.7). */
enum DownPolicy {
    /** Allows everything except ACL management. */
    ALLOW,
    /** Denies everything. */
    DENY,
    /** Keeps using cached entries after they expire. */
    EXTEND_CACHE,
    /** Like {@link #EXTEND_CACHE}, but refreshes expired entries in the background. */
    ASYNC_CACHE;

    static DownPolicy of(String text) {
        return switch (text) {
            case "allow" -> ALLOW;
            case "deny" -> DENY;
            case "async-cache" -> ASYNC_CACHE;
            default -> EXTEND_CACHE;
        };
    }

    /** Whether expired entries are used when no server responds. */
    boolean usesExpiredEntries() {
        return this == EXTEND_CACHE || this == ASYNC_CACHE;
    }

    /** Whether expired entries are used while they are being refreshed. */
    boolean refreshesAsynchronously() {
        return this == ASYNC_CACHE;
    }

    /** Returns the authorizer for tokens that are not cached. */
    Authorizer authorizer(boolean allowByDefault) {
        return switch (this) {
            case ALLOW -> Authorizer.byDefault();
            case DENY -> Authorizer.nothing();
            case EXTEND_CACHE, ASYNC_CACHE -> allowByDefault ? Authorizer.byDefault() : Authorizer.nothing();
        };
    }
}

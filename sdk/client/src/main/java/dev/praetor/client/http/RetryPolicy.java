package dev.praetor.client.http;

/**
 * Whether to resend a request that may have arrived. A request that certainly had no effect is always resent.
 *
 * <p>Being idempotent does not make a write safe to resend. The first copy can wait in a frozen server's socket, and be
 * applied after the second copy has succeeded and the caller has written a newer value.
 */
public enum RetryPolicy {
    /** For reads, and for the client's own upkeep if a late copy does no lasting harm. Each such write says why. */
    ALWAYS,
    /** For every write that the application makes. The caller learns that the outcome is unknown. */
    NEVER
}

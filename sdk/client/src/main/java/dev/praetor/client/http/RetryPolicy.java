package dev.praetor.client.http;

/** The retry policy for a request whose response was lost. */
public enum RetryPolicy {
    /** The request is read-only or idempotent. */
    ALWAYS,
    /** The request is idempotent unless another client writes between the attempts. */
    ONCE,
    /** A second attempt would be rejected or have a different effect. */
    NEVER
}

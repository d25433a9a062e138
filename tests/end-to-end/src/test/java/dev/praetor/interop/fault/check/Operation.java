package dev.praetor.interop.fault.check;

import org.jspecify.annotations.Nullable;

/**
 * A client call and its outcome.
 *
 * @param client the calling client, which makes one call at a time
 * @param input the request
 * @param output the response, or null if the outcome is unknown
 * @param callNanos when the request was sent, on a clock shared by all clients
 * @param returnNanos when the response arrived, or {@link #NEVER} if none did and the call may still take effect
 */
public record Operation<I, O>(int client, I input, @Nullable O output, long callNanos, long returnNanos) {

    public static final long NEVER = Long.MAX_VALUE;

    /** Creates an operation that never receives a response. */
    public static <I, O> Operation<I, O> open(int client, I input, long callNanos) {
        return new Operation<>(client, input, null, callNanos, NEVER);
    }

    public boolean completed() {
        return returnNanos != NEVER;
    }

    /** Returns this operation with its response removed. */
    public Operation<I, O> withoutResponse() {
        return open(client, input, callNanos);
    }
}

package dev.praetor.client.http;

import java.util.concurrent.CancellationException;

/**
 * Settles the race between sending a request and giving up on it. A transport passes the gate when it has a connection,
 * before it writes the first byte. If a timeout closes the gate first, the request can never arrive, so even a write may
 * go to another agent. Thread-safe.
 */
public final class SendGate {

    private boolean passed;
    private boolean closed;

    /** @throws CancellationException if the request must no longer be sent */
    synchronized void pass() {
        if (closed) {
            throw new CancellationException("the request timed out before it was sent");
        }
        passed = true;
    }

    synchronized boolean isPassed() {
        return passed;
    }

    /** Prevents the request from being sent. Returns false if it is too late. */
    synchronized boolean tryClose() {
        closed = !passed;
        return closed;
    }

    /** Counts the request as unsent again, because the agent has rejected it. */
    synchronized void reset() {
        passed = false;
    }
}

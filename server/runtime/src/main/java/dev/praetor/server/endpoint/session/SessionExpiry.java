package dev.praetor.server.endpoint.session;

import dev.praetor.model.session.Session;

/** Invalidates sessions that are not renewed in time. Runs on the leader. Thread-safe. */
public interface SessionExpiry {

    /** Resets a session's TTL timer. Does nothing for a session without a TTL. */
    void renew(Session session);

    /** Stops the timer of a destroyed session. */
    void forget(String sessionId);
}

package dev.praetor.server.endpoint;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import java.time.Duration;

/**
 * Confirms that this server is still the leader before it acknowledges a heartbeat or a session renewal.
 *
 * <p>A renewal, or a heartbeat that repeats the leader's status, writes nothing, so Raft does not guard it. A paused or
 * isolated leader would acknowledge it although its successor has ended the session, has stored another status, or will
 * commit one from the old leader's log. Asking a quorum every time would cost too much, so a confirmation is reused for
 * less than the shortest election timeout. Thread-safe.
 */
public final class RecentLeadership {

    private static final long VALID_NANOS = Duration.ofMillis(250).toNanos();

    private final Consensus consensus;
    private final Clock clock;
    private volatile long validUntil;

    public RecentLeadership(Consensus consensus, Clock clock) {
        this.consensus = consensus;
        this.clock = clock;
        validUntil = clock.nanoTime();
    }

    /** Fails on a deposed leader, with an error that makes the router try the new one. */
    public Reply<Void> confirm() {
        long now = clock.nanoTime();
        if (now - validUntil < 0 && consensus.leadership().leading()) {
            return Reply.done();
        }
        return consensus.readIndex().then(_ -> {
            validUntil = now + VALID_NANOS;
            return Reply.done();
        });
    }
}

package dev.praetor.gossip.serf;

import dev.praetor.gossip.swim.Membership;
import dev.praetor.gossip.swim.PoolThread;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state shared by the serf components of one pool: local identity, clocks, member table and broadcast queues.
 * Confined to the pool's thread.
 */
final class SerfContext {

    final SerfSettings settings;
    final PoolThread thread;
    final RandomGenerator random;
    final SerfMetrics metrics;
    final Logger log;
    final MemberTable members = new MemberTable();
    final LamportClock clock;
    final Broadcasts broadcasts;
    final Announcer announcer;

    private Phase phase = Phase.ALIVE;
    private @Nullable Membership membership;

    SerfContext(
            SerfSettings settings,
            PoolThread thread,
            RandomGenerator random,
            SerfMetrics metrics,
            Logger log,
            LamportClock clock,
            Announcer announcer) {
        this.settings = settings;
        this.thread = thread;
        this.random = random;
        this.metrics = metrics;
        this.log = log;
        this.clock = clock;
        this.announcer = announcer;
        this.broadcasts = new Broadcasts(members::size, settings.tuning().retransmitMultiplier(), metrics, log);
    }

    /** Attaches the memberlist layer. Call once, before any message arrives. */
    void attach(Membership memberlist) {
        membership = memberlist;
    }

    Membership membership() {
        return Objects.requireNonNull(membership, "not attached");
    }

    String self() {
        return settings.name();
    }

    Phase phase() {
        return phase;
    }

    void phase(Phase next) {
        if (next.compareTo(phase) > 0) {
            phase = next;
        }
    }

    /** Returns to the alive phase after a temporary leave. */
    void rejoin() {
        phase = Phase.ALIVE;
    }

    boolean isClosed() {
        return phase == Phase.CLOSED;
    }
}

package dev.praetor.server.leader;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.NoGossipTag;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a leader that is cut off from gossip, but not from Raft, from failing healthy nodes. Owned by the leader's
 * executor.
 *
 * <p>The sign is the pool's health score. A dead member raises it only briefly, because the members that relay a probe report
 * that they failed too. It stays high when they are silent as well. A leader is in contact with another voter, so it should have
 * such a relay. A single server may have none, and always trusts its gossip.
 *
 * <p>A <em>pause</em> starts when a member fails while the score is high. If gossip does not recover, the server hands over
 * the leadership. The pause outlasts the term and has a limit, so if every server is cut off, they do not pass the
 * leadership around forever. The next pause is possible once the score has returned to zero.
 */
final class GossipIsolation {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** One lost packet adds one. An isolated member of the smallest pool reaches two before its first verdict. */
    private static final int ISOLATED_SCORE = 2;

    /** Shorter than autopilot's grace period, after which this leader would remove a healthy voter. */
    private static final int HANDOVER_SECONDS = 20;

    private static final int MAX_PAUSE_SECONDS = 60;

    private final Consensus consensus;
    private final SafeSteps steps;
    private final Pool lan;
    private final Timers timers;
    private final Executor executor;

    private boolean isolated;
    private long seconds;

    GossipIsolation(Consensus consensus, SafeSteps steps, Pool lan, Timers timers, Executor executor) {
        this.consensus = consensus;
        this.steps = steps;
        this.lan = lan;
        this.timers = timers;
        this.executor = executor;
    }

    /** Returns whether a member's failure must not be recorded yet. May start a pause. */
    boolean postpones(Member failed) {
        if (NoGossipTag.isSet(failed)) {
            return false;
        }
        if (!isolated && healthScore() >= ISOLATED_SCORE && hasOtherVoters()) {
            LOG.warn("this server's gossip probes are failing, postponing member failures; check its gossip port");
            isolated = true;
            seconds = 0;
            scheduleTick();
        }
        return isolated && seconds < MAX_PAUSE_SECONDS;
    }

    private void scheduleTick() {
        timers.schedule(Duration.ofSeconds(1), () -> executor.execute(this::tick));
    }

    private void tick() {
        if (healthScore() == 0) {
            isolated = false;
            return;
        }
        seconds++;
        scheduleTick();
        if (seconds < MAX_PAUSE_SECONDS
                && seconds % HANDOVER_SECONDS == 0
                && consensus.leadership().leading()) {
            handOver();
        }
    }

    private void handOver() {
        LOG.warn("transferring leadership, because this server is cut off from gossip");
        steps.handOver().whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                LOG.atWarn().addKeyValue("error", cause.getMessage()).log("failed to transfer leadership");
            }
        });
    }

    private int healthScore() {
        return Integer.parseInt(lan.stats().getOrDefault("health_score", "0"));
    }

    private boolean hasOtherVoters() {
        return consensus.members().stream().filter(member -> member.voter()).count() > 1;
    }
}

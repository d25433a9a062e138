package dev.praetor.consensus.jraft;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.LeadershipFeed;
import dev.praetor.consensus.jraft.rpc.LeaderReachability;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership away from a leader that the other servers cannot connect to. Behind a firewall that blocks only
 * inbound connections, a leader's heartbeats still get out, so Raft keeps it although nobody can forward a write to it.
 *
 * <p>The voters that cannot reach the leader must form a quorum. Fewer could not elect a successor, since their vote
 * requests do not reach the leader either. It also means that a minority's fault never moves the leadership.
 *
 * <p>Each check schedules the next when it ends, so the mutable state has one owner at a time.
 */
final class LeaderHandover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final LeadershipFeed feed;
    private final LeaderReachability reachability;
    private final LeadershipTransfer transfer;
    private final Timers timers;
    private final Supplier<Duration> interval;
    private final HandoverPolicy policy = new HandoverPolicy();
    private volatile boolean stopped;

    LeaderHandover(
            LeadershipFeed feed,
            LeaderReachability reachability,
            LeadershipTransfer transfer,
            Timers timers,
            Supplier<Duration> interval) {
        this.feed = feed;
        this.reachability = reachability;
        this.transfer = transfer;
        this.timers = timers;
        this.interval = interval;
    }

    void start() {
        scheduleCheck();
    }

    void stop() {
        stopped = true;
    }

    private void scheduleCheck() {
        if (!stopped) {
            timers.schedule(interval.get(), this::check);
        }
    }

    private void check() {
        Leadership leadership = feed.latest();
        if (stopped || !leadership.leading()) {
            scheduleCheck();
            return;
        }
        // JRaft's methods take its lock, which neither a timer nor the transport may wait for.
        Thread.startVirtualThread(() -> reachability.cutOffQuorum(false).whenDone(outcome -> {
            List<String> cutOff =
                    outcome instanceof Outcome.Success<List<String>>(List<String> voters) ? voters : List.of();
            if (cutOff.isEmpty()) {
                policy.reachable();
            } else if (policy.unreachable(leadership.term(), System.nanoTime())) {
                Thread.startVirtualThread(() -> handOver(cutOff, leadership.term()));
                return;
            }
            scheduleCheck();
        }));
    }

    private void handOver(List<String> cutOff, long term) {
        String successor = policy.successor(cutOff);
        LOG.atWarn()
                .addKeyValue("servers", String.join(",", cutOff))
                .addKeyValue("successor", successor)
                .addKeyValue("term", term)
                .log("a quorum of servers cannot connect to this leader, transferring leadership;"
                        + " check that the firewall allows inbound connections to the server port");
        transfer.transferTo(successor).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                policy.transferFailed();
                LOG.atWarn().addKeyValue("error", cause.getMessage()).log("failed to transfer leadership");
            }
            scheduleCheck();
        });
    }
}

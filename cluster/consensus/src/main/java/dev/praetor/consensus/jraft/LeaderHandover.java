package dev.praetor.consensus.jraft;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.jraft.rpc.LeaderReachability;
import dev.praetor.consensus.jraft.rpc.ReplicationCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a leader that Raft keeps because its heartbeats get through, although no write does. There are two cases:
 *
 * <ul>
 *   <li>The leader is <em>unreachable</em>, as behind a firewall that blocks only inbound connections, so nobody can
 *       forward a write to it. It transfers its leadership.
 *   <li>The leader is <em>stuck</em>: its entries do not arrive, as with a wrong MTU. A transfer would wait for the
 *       successor to catch up, and after merely stepping down, the leader could win again with its longer log. So it
 *       asks a follower to campaign at once.
 * </ul>
 *
 * <p>The affected voters must be working and form a quorum. Fewer could not elect a successor, since they do not get
 * the leader's vote in either case. It also means that a minority's fault never moves the leadership.
 *
 * <p>Each check schedules the next when it ends, so the mutable state has one owner at a time.
 */
final class LeaderHandover {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");

    private final LongSupplier ledTerm;
    private final ReplicationCheck replication;
    private final FastFailover failover;
    private final LeaderReachability reachability;
    private final LeadershipTransfer transfer;
    private final Timers timers;
    private final Supplier<Duration> interval;
    private final HandoverPolicy policy = new HandoverPolicy();
    private volatile boolean stopped;

    /** @param ledTerm supplies the term that this member leads, even if it has committed nothing in it; otherwise 0 */
    LeaderHandover(
            LongSupplier ledTerm,
            ReplicationCheck replication,
            FastFailover failover,
            LeaderReachability reachability,
            LeadershipTransfer transfer,
            Timers timers,
            Supplier<Duration> interval) {
        this.ledTerm = ledTerm;
        this.replication = replication;
        this.failover = failover;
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
        long term = ledTerm.getAsLong();
        if (stopped || term == 0) {
            scheduleCheck();
            return;
        }
        // JRaft's methods take its lock, which neither a timer nor the transport may wait for.
        Thread.startVirtualThread(() -> checkReplication(term));
    }

    private void checkReplication(long term) {
        replication.waitingQuorum(transfer::isWorking).whenDone(outcome -> {
            Map<String, Long> waiting =
                    outcome instanceof Outcome.Success<Map<String, Long>>(Map<String, Long> voters) ? voters : Map.of();
            if (!policy.isStuck(waiting)) {
                checkReachability(term);
                return;
            }
            if (policy.checkFailed(term, System.nanoTime())) {
                requestElection(waiting, term);
            }
            scheduleCheck();
        });
    }

    private void requestElection(Map<String, Long> waiting, long term) {
        String successor = policy.successor(HandoverPolicy.electable(waiting));
        LOG.atWarn()
                .addKeyValue("servers", String.join(",", waiting.keySet()))
                .addKeyValue("successor", successor)
                .addKeyValue("term", term)
                .log("a quorum of servers receives no log entries from this leader, transferring leadership;"
                        + " check this server's network, especially its MTU");
        failover.requestElection(successor, term);
        // The attempt counts as failed until a check passes, because the successor may get stuck too.
        policy.transferFailed();
    }

    private void checkReachability(long term) {
        reachability.cutOffQuorum(false, transfer::isWorking).whenDone(outcome -> {
            List<String> cutOff =
                    outcome instanceof Outcome.Success<List<String>>(List<String> voters) ? voters : List.of();
            if (cutOff.isEmpty()) {
                policy.checkPassed();
            } else if (policy.checkFailed(term, System.nanoTime())) {
                Thread.startVirtualThread(() -> handOver(cutOff, term));
                return;
            }
            scheduleCheck();
        });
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

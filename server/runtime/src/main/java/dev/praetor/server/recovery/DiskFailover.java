package dev.praetor.server.recovery;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.DiskHealth;
import dev.praetor.model.recovery.ServerStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the work of a server with a stalled disk to the other servers.
 *
 * <p>Raft cannot do this itself. A stalled leader still sends heartbeats, so there is no election. A stalled follower
 * cannot store a new term, so it never learns of a new leader, and its Raft threads hang. This class therefore polls the
 * other servers over RPC. If they form a working quorum, a leader hands over to one of them, requests go to their
 * leader, and the server eventually exits. Otherwise it only waits, so a stall on all servers moves and stops nothing.
 *
 * <p>Each check schedules the next when it ends, so the mutable state has one owner at a time.
 */
final class DiskFailover {
    /** How long the others must work without this server. Disks that stalled together get this long to recover. */
    static final Duration EXIT_AFTER = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.raft");
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(1);

    private final String self;
    private final Consensus consensus;
    private final StatusClient servers;
    private final Timers timers;
    private final AtomicBoolean transferring = new AtomicBoolean();
    private int transfers;

    /** The age of the stall when the others last lacked a proven quorum. */
    private Duration neededAt = Duration.ZERO;

    private volatile boolean closed;

    DiskFailover(String self, Consensus consensus, StatusClient servers, Timers timers) {
        this.self = self;
        this.consensus = consensus;
        this.servers = servers;
        this.timers = timers;
    }

    void start() {
        scheduleCheck();
    }

    void close() {
        closed = true;
    }

    private void scheduleCheck() {
        if (!closed) {
            timers.schedule(INTERVAL, this::check);
        }
    }

    private void check() {
        if (!consensus.disk().isStalled()) {
            neededAt = Duration.ZERO;
            scheduleCheck();
            return;
        }
        // Hung file operations may occupy every carrier of virtual threads.
        Thread.ofPlatform().daemon().name("disk-failover").start(() -> {
            Tasks.run("disk_failover", this::survey);
            scheduleCheck();
        });
    }

    private void survey() {
        Set<String> others = new HashSet<>(servers.knownServers());
        others.remove(self);
        try {
            StatusSurvey survey = servers.survey(others, SURVEY_TIMEOUT, _ -> false);
            act(StallPlan.of(self, servers.position(), consensus.disk().pending(), survey.statuses()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void act(StallPlan plan) {
        DiskHealth disk = consensus.disk();
        if (closed || !disk.isStalled()) {
            return;
        }
        disk.bypass(plan.leader());
        if (consensus.leadership().leading() && !plan.successors().isEmpty() && !transferring.getAndSet(true)) {
            ServerStatus successor =
                    plan.successors().get(transfers++ % plan.successors().size());
            Thread.ofPlatform().daemon().name("disk-handover").start(() -> handOver(successor));
        }
        if (!plan.mayExit()) {
            neededAt = disk.pending();
        } else if (disk.pending().minus(neededAt).compareTo(EXIT_AFTER) >= 0) {
            disk.giveUp();
        }
    }

    /** Can wait for Raft's lock until the disk recovers. */
    private void handOver(ServerStatus successor) {
        LOG.atWarn()
                .addKeyValue("successor", successor.node())
                .log("transferring leadership because the disk has stalled");
        consensus.transferLeadership(successor.id()).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                LOG.atWarn().addKeyValue("error", cause.getMessage()).log("failed to transfer leadership");
            }
            transferring.set(false);
        });
    }
}

package dev.praetor.agent;

import dev.praetor.agent.local.Done;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a graceful leave (wire-gossip.md row 9.6). It transfers leadership, leaves the WAN pool and then the LAN
 * pool, keeps serving for {@code performance.leave_drain_time} so that in-flight requests finish, and finally waits
 * briefly to be removed from the Raft configuration. Runs once, however often it is requested. A failed step is logged
 * and does not stop the rest. Thread-safe.
 */
final class GracefulLeave {

    /** The timeout for the leadership transfer. */
    private static final Duration TRANSFER = Duration.ofSeconds(5);

    /** How long to wait for removal from the Raft configuration. */
    private static final Duration REMOVAL = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final String role;
    private final Logger log;
    private final Supplier<Pools> pools;
    private final Supplier<@Nullable Consensus> consensus;
    private final String nodeId;
    private final Duration drain;
    private final Timers timers;
    private final List<PendingReply<Done>> waiting = new ArrayList<>();
    private boolean started;
    private boolean done;

    /**
     * @param role {@code server} or {@code client}, for log messages
     * @param pools must be available when the leave begins
     * @param consensus supplies {@code null} while the server is starting, and on client agents
     */
    GracefulLeave(
            String role,
            Supplier<Pools> pools,
            Supplier<@Nullable Consensus> consensus,
            String nodeId,
            Duration drain,
            Timers timers) {
        this.role = role;
        this.log = LoggerFactory.getLogger("agent." + role);
        this.pools = pools;
        this.consensus = consensus;
        this.nodeId = nodeId;
        this.drain = drain;
        this.timers = timers;
    }

    /** Starts the leave if it has not started yet. The reply completes when the agent may shut down. */
    Reply<Done> begin() {
        PendingReply<Done> reply = new PendingReply<>();
        boolean first;
        synchronized (this) {
            if (done) {
                return Reply.of(Done.DONE);
            }
            waiting.add(reply);
            first = !started;
            started = true;
        }
        if (first) {
            log.info("{} starting leave", role);
            transfer();
        }
        return reply;
    }

    private void transfer() {
        Consensus member = consensus.get();
        if (member == null || !member.leadership().leading() || !hasOtherVoters(member)) {
            leaveWan();
            return;
        }
        log.info("transferring leadership before leaving");
        step(member.transferLeadership(""), TRANSFER, "failed to transfer leadership", this::leaveWan);
    }

    private boolean hasOtherVoters(Consensus member) {
        return member.members().stream()
                .anyMatch(other -> other.voter() && !other.id().equals(nodeId));
    }

    private void leaveWan() {
        Pool wan = pools.get().wan();
        if (wan == null) {
            leaveLan();
            return;
        }
        step(wan.leave(), Duration.ZERO, "failed to leave WAN Serf cluster", this::leaveLan);
    }

    private void leaveLan() {
        step(pools.get().lan().leave(), Duration.ZERO, "failed to leave LAN Serf cluster", this::drain);
    }

    /**
     * Runs {@code next} when the step completes or times out.
     *
     * @param timeout zero if the step has its own timeout
     */
    private void step(Reply<Void> step, Duration timeout, String failure, Runnable next) {
        AtomicBoolean finished = new AtomicBoolean();
        step.whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                log.atError()
                        .addKeyValue("error", String.valueOf(cause.getMessage()))
                        .log(failure);
            }
            if (finished.compareAndSet(false, true)) {
                next.run();
            }
        });
        if (timeout.isPositive()) {
            timers.schedule(timeout, () -> {
                if (finished.compareAndSet(false, true)) {
                    log.atError().addKeyValue("error", "timeout").log(failure);
                    next.run();
                }
            });
        }
    }

    private void drain() {
        if (drain.isPositive()) {
            log.atInfo().addKeyValue("drain_time", GoDuration.format(drain)).log("Waiting to drain RPC traffic");
        }
        timers.schedule(drain, () -> awaitRemoval(REMOVAL));
    }

    private void awaitRemoval(Duration remaining) {
        Consensus member = consensus.get();
        if (member == null || !awaitsRemoval(member)) {
            finish();
            return;
        }
        if (!remaining.isPositive()) {
            log.warn("failed to leave raft configuration gracefully, timeout");
            finish();
            return;
        }
        timers.schedule(POLL_INTERVAL, () -> awaitRemoval(remaining.minus(POLL_INTERVAL)));
    }

    /** Returns whether this server is still a Raft peer and another server can remove it. */
    private boolean awaitsRemoval(Consensus member) {
        Leadership leadership = member.leadership();
        List<Member> members = member.members();
        return !leadership.leading()
                && members.size() > 1
                && members.stream().anyMatch(each -> each.id().equals(nodeId));
    }

    private void finish() {
        List<PendingReply<Done>> replies;
        synchronized (this) {
            done = true;
            replies = List.copyOf(waiting);
            waiting.clear();
        }
        replies.forEach(reply -> reply.succeed(Done.DONE));
    }
}

package dev.praetor.agent;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.handler.agent.Leave;
import dev.praetor.agent.local.Done;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.gossip.Pool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a graceful leave (wire-gossip.md row 9.6). It transfers leadership, leaves the WAN pool and then the LAN
 * pool, keeps serving for {@code performance.leave_drain_time} so that in-flight requests finish, and finally waits
 * briefly to be removed from the Raft configuration. Runs once, however often it is requested. A failed step is logged
 * and does not stop the rest, but the leave fails if the server is still a voter at its end. Thread-safe.
 */
final class GracefulLeave implements Leave.Action {

    /** The timeout for the leadership transfer. */
    private static final Duration TRANSFER = Duration.ofSeconds(5);

    /** How long to wait for removal from the Raft configuration. */
    private static final Duration REMOVAL = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final String STILL_A_VOTER =
            "this server is stopping, but is still a Raft voter: no leader confirmed its removal, which needs a quorum"
                    + " of the other voters. Keep its data directory, and run \"praetor doctor\" on another server. If"
                    + " quorum is lost, start this server again";

    private final AgentContext agent;
    private final LocalComponents local;
    private final Logger log;

    @GuardedBy("this")
    private final List<PendingReply<Done>> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean started;

    @GuardedBy("this")
    private @Nullable Outcome<Done> result;

    GracefulLeave(AgentContext agent, LocalComponents local) {
        this.agent = agent;
        this.local = local;
        this.log = LoggerFactory.getLogger("agent." + agent.config.node().role());
    }

    @Override
    public Reply<Done> leave() {
        return agent.gossip.get().then(_ -> begin());
    }

    @Override
    public void left() {
        agent.host.left().run();
    }

    /** Starts the leave if it has not started yet. The reply completes when the agent may shut down. */
    private Reply<Done> begin() {
        local.leave();
        PendingReply<Done> reply = new PendingReply<>();
        boolean first;
        synchronized (this) {
            if (result != null) {
                reply.complete(result);
                return reply;
            }
            waiting.add(reply);
            first = !started;
            started = true;
        }
        if (first) {
            log.info("{} starting leave", agent.config.node().role());
            transfer();
        }
        return reply;
    }

    private void transfer() {
        Consensus member = agent.consensus();
        if (member == null || !member.leadership().leading() || !hasOtherVoters(member)) {
            leaveWan();
            return;
        }
        log.info("transferring leadership before leaving");
        step(member.transferLeadership(""), TRANSFER, "failed to transfer leadership", this::leaveWan);
    }

    private boolean hasOtherVoters(Consensus member) {
        return member.members().stream()
                .anyMatch(other -> other.voter() && !other.id().equals(agent.nodeId));
    }

    private void leaveWan() {
        Pool wan = agent.pools().wan();
        if (wan == null) {
            leaveLan();
            return;
        }
        step(wan.leave(), Duration.ZERO, "failed to leave WAN Serf cluster", this::leaveLan);
    }

    private void leaveLan() {
        step(agent.pools().lan().leave(), Duration.ZERO, "failed to leave LAN Serf cluster", this::drain);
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
            agent.timers.schedule(timeout, () -> {
                if (finished.compareAndSet(false, true)) {
                    log.atError().addKeyValue("error", "timeout").log(failure);
                    next.run();
                }
            });
        }
    }

    private void drain() {
        Duration drain = agent.config.node().server() ? agent.config.get(ServerKeys.LEAVE_DRAIN_TIME) : Duration.ZERO;
        if (drain.isPositive()) {
            log.atInfo().addKeyValue("drain_time", GoDuration.format(drain)).log("Waiting to drain RPC traffic");
        }
        agent.timers.schedule(drain, () -> awaitRemoval(REMOVAL));
    }

    private void awaitRemoval(Duration remaining) {
        Consensus member = agent.consensus();
        if (member == null || !awaitsRemoval(member)) {
            finish();
            return;
        }
        if (!remaining.isPositive()) {
            log.warn("failed to leave raft configuration gracefully, timeout");
            finish();
            return;
        }
        agent.timers.schedule(POLL_INTERVAL, () -> awaitRemoval(remaining.minus(POLL_INTERVAL)));
    }

    /** Returns whether this server is still a Raft peer and another server can remove it. */
    private boolean awaitsRemoval(Consensus member) {
        Leadership leadership = member.leadership();
        List<Member> members = member.members();
        return !leadership.leading()
                && members.size() > 1
                && members.stream().anyMatch(each -> each.id().equals(agent.nodeId));
    }

    /** Returns whether other voters still count on this server's vote. */
    private boolean isNeededVoter() {
        Consensus member = agent.consensus();
        return member != null
                && hasOtherVoters(member)
                && member.members().stream()
                        .anyMatch(each -> each.voter() && each.id().equals(agent.nodeId));
    }

    private void finish() {
        Outcome<Done> outcome = isNeededVoter()
                ? new Outcome.Failure<>(new HttpError(500, STILL_A_VOTER))
                : new Outcome.Success<>(Done.DONE);
        List<PendingReply<Done>> replies;
        synchronized (this) {
            result = outcome;
            replies = List.copyOf(waiting);
            waiting.clear();
        }
        replies.forEach(reply -> reply.complete(outcome));
    }
}

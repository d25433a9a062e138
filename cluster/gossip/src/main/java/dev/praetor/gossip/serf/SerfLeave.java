package dev.praetor.gossip.serf;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolException;
import java.time.Duration;

/**
 * Leaves the pool gracefully (wire-gossip.md 7.13): broadcasts the leave intent, then memberlist's leave message, then
 * waits while still acknowledging probes. Each step has a timeout. A member that hides temporarily takes the same steps
 * and rejoins later. Confined to the pool's thread.
 */
final class SerfLeave {

    private final SerfContext core;
    private final Intents intents;
    private final RejoinLog rejoinLog;
    private boolean visible = true;
    private boolean temporary;

    SerfLeave(SerfContext core, Intents intents, RejoinLog rejoinLog) {
        this.core = core;
        this.intents = intents;
        this.rejoinLog = rejoinLog;
    }

    /** See {@link dev.praetor.gossip.Pool#setVisible}. */
    void visible(boolean shouldBeVisible) {
        visible = shouldBeVisible;
        if (!shouldBeVisible && core.phase() == Phase.ALIVE) {
            temporary = true;
            begin().whenDone(outcome -> rejoinIfRequested());
            return;
        }
        rejoinIfRequested();
    }

    private void rejoinIfRequested() {
        if (!temporary || !visible || core.phase() != Phase.LEFT) {
            return;
        }
        temporary = false;
        core.rejoin();
        rejoinLog.rejoin();
        for (KnownMember known : core.members.all()) {
            if (known.status() == MemberStatus.ALIVE) {
                rejoinLog.alive(known.member);
            }
        }
        core.membership().rejoin();
        intents.announce(core.clock.time());
    }

    Reply<Void> leave() {
        temporary = false;
        switch (core.phase()) {
            case LEFT -> {
                return Reply.done();
            }
            case LEAVING -> {
                return Reply.failed(new PoolException("Leave already in progress"));
            }
            case CLOSED -> {
                return Reply.failed(new PoolException("Leave called after Shutdown"));
            }
            default -> {}
        }
        return begin();
    }

    private Reply<Void> begin() {
        PendingReply<Void> done = new PendingReply<>();
        core.phase(Phase.LEAVING);
        rejoinLog.leave();
        Once notified = new Once(() -> leaveMemberlist(done));
        Timers.Timeout timeout = core.thread.schedule(core.settings.timings().broadcastTimeout(), () -> {
            if (!notified.isDone()) {
                core.log.warn("serf: timeout while waiting for graceful leave");
            }
            notified.run();
        });
        intents.leaveSelf(() -> {
            timeout.cancel();
            notified.run();
        });
        return done;
    }

    private void leaveMemberlist(PendingReply<Void> done) {
        core.membership().leave().whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                core.log.warn("serf: timeout waiting for leave broadcast: {}", cause.getMessage());
            }
            Duration delay = core.settings.timings().leavePropagateDelay();
            core.thread.schedule(delay, () -> {
                core.phase(Phase.LEFT);
                done.complete(Outcome.done());
            });
        });
    }

    /** Runs a task at most once. */
    private static final class Once {
        private final Runnable task;
        private boolean done;

        Once(Runnable task) {
            this.task = task;
        }

        void run() {
            if (!done) {
                done = true;
                task.run();
            }
        }

        boolean isDone() {
            return done;
        }
    }
}

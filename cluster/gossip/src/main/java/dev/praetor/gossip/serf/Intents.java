package dev.praetor.gossip.serf;

import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.serf.message.JoinIntent;
import dev.praetor.gossip.serf.message.JoinIntentCodec;
import dev.praetor.gossip.serf.message.LeaveIntent;
import dev.praetor.gossip.serf.message.LeaveIntentCodec;
import dev.praetor.gossip.serf.message.MessageType;
import dev.praetor.gossip.serf.message.Messages;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * Handles join and leave intents, which distinguish a graceful leave from a failure (wire-gossip.md 7.2 to 7.5). The
 * latest intent for a member wins, and intents for unknown members are buffered. Confined to the pool's thread.
 *
 * <p>A join intent moves a member from {@code leaving} to {@code alive}. A leave intent moves it from {@code alive} to
 * {@code leaving}, or from {@code failed} to {@code left}. All other transitions come from memberlist
 * ({@link NodeEventHandler}).
 */
final class Intents {

    private final SerfContext core;
    private final RecentIntents recent;
    private final Reaper reaper;

    Intents(SerfContext core, RecentIntents recent, Reaper reaper) {
        this.core = core;
        this.recent = recent;
        this.reaper = reaper;
    }

    /** Broadcasts a join intent for this member at the given Lamport time. */
    void announce(@Unsigned long time) {
        JoinIntent intent = new JoinIntent(time, core.self());
        core.clock.witness(time);
        join(intent);
        core.broadcasts.intent(Messages.encode(MessageType.JOIN, intent, JoinIntentCodec.INSTANCE));
    }

    /** Handles a join intent and returns whether to rebroadcast it. */
    boolean join(JoinIntent intent) {
        core.clock.witness(intent.lTime());
        KnownMember known = core.members.get(intent.node());
        if (known == null) {
            return recent.add(intent.node(), false, intent.lTime(), core.thread.nanoTime());
        }
        if (!LamportClock.isBefore(known.statusTime, intent.lTime())) {
            return false;
        }
        known.statusTime = intent.lTime();
        if (known.status() == MemberStatus.LEAVING) {
            core.members.status(known, MemberStatus.ALIVE);
        }
        return true;
    }

    /** Handles a leave or force-leave intent and returns whether to rebroadcast it. */
    boolean leave(LeaveIntent intent) {
        core.clock.witness(intent.lTime());
        KnownMember known = core.members.get(intent.node());
        if (known == null) {
            // A prune usually arrives again after it has removed the member. Buffering it as a leave would keep a
            // member that returns without a restart, and so without a join intent, in the leaving state.
            return recent.add(intent.node(), !intent.prune(), intent.lTime(), core.thread.nanoTime());
        }
        if (!LamportClock.isBefore(known.statusTime, intent.lTime())) {
            return false;
        }
        if (intent.node().equals(core.self()) && core.phase() == Phase.ALIVE) {
            core.log.debug("serf: Refuting an older leave intent");
            announce(core.clock.time());
            return false;
        }
        known.statusTime = intent.lTime();
        switch (known.status()) {
            case ALIVE -> core.members.status(known, MemberStatus.LEAVING);
            case FAILED -> {
                core.members.status(known, MemberStatus.LEFT);
                core.announcer.left(known, " (forced)");
            }
            default -> {}
        }
        if (intent.prune()) {
            prune(known);
        }
        return true;
    }

    /** Reaps a member, first giving a leaving member time to finish. */
    private void prune(KnownMember known) {
        if (known.status() != MemberStatus.LEAVING) {
            reaper.remove(known, true);
            return;
        }
        SerfTimings timings = core.settings.timings();
        Duration delay = timings.broadcastTimeout().plus(timings.leavePropagateDelay());
        core.thread.schedule(delay, () -> {
            if (core.members.get(known.name()) == known && known.status() != MemberStatus.ALIVE) {
                reaper.remove(known, true);
            }
        });
    }

    /**
     * Broadcasts a leave intent on behalf of another member (wire-gossip.md 9.5).
     *
     * @param sent runs when the broadcast has finished
     */
    void forceLeave(String name, boolean prune, Runnable sent) {
        LeaveIntent intent = new LeaveIntent(core.clock.getAndIncrement(), name, prune);
        leave(intent);
        broadcast(intent, sent);
    }

    /** Broadcasts this member's leave intent. The member must already be in the leaving phase. */
    void leaveSelf(Runnable sent) {
        LeaveIntent intent = new LeaveIntent(core.clock.getAndIncrement(), core.self(), false);
        leave(intent);
        broadcast(intent, sent);
    }

    private void broadcast(LeaveIntent intent, Runnable sent) {
        if (!isAnyOtherAlive()) {
            sent.run();
            return;
        }
        core.broadcasts.intent(Messages.encode(MessageType.LEAVE, intent, LeaveIntentCodec.INSTANCE), sent);
    }

    private boolean isAnyOtherAlive() {
        for (KnownMember each : core.members.all()) {
            if (each.status() == MemberStatus.ALIVE && !each.name().equals(core.self())) {
                return true;
            }
        }
        return false;
    }
}

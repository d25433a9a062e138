package dev.praetor.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.UserEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory LAN pool in which members detect failures instantly. Thread-safe. The lock is held while listeners are
 * notified, so that all see events in the same order. Reading the member list takes no lock.
 */
final class MemoryGossip {

    @GuardedBy("this")
    private final Map<String, MemoryPool> pools = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Set<String> partitioned = new HashSet<>();

    /** Adds a new or returning member. */
    synchronized MemoryPool join(Member self, PoolHub hub) {
        MemoryPool pool = new MemoryPool(this, self, hub);
        pools.put(self.name(), pool);
        refresh();
        return pool;
    }

    /** Partitions a member or reconnects it. */
    synchronized void setPartitioned(String name, boolean isPartitioned) {
        if (isPartitioned ? partitioned.add(name) : partitioned.remove(name)) {
            refresh();
        }
    }

    /** Returns whether there is no partition between two members. Both must be running. */
    synchronized boolean canReach(String from, String to) {
        return from.equals(to) || !partitioned.contains(from) && !partitioned.contains(to);
    }

    /** Updates every member's view after a change in tags or liveness. */
    synchronized void refresh() {
        for (MemoryPool pool : List.copyOf(pools.values())) {
            if (pool.isOpen()) {
                updateView(pool);
            }
        }
    }

    @GuardedBy("this")
    private void updateView(MemoryPool viewer) {
        Map<String, Member> before = new LinkedHashMap<>();
        viewer.members().forEach(member -> before.put(member.name(), member));
        List<Member> view = new ArrayList<>();
        List<MemberEvent> events = new ArrayList<>();
        for (MemoryPool other : pools.values()) {
            Member member = other.self();
            MemberStatus status = status(viewer, other, before.get(member.name()));
            Member seen = new Member(member.name(), member.address(), member.tags(), status, member.versions());
            view.add(seen);
            Member previous = before.remove(seen.name());
            if (previous == null || previous.status() != status) {
                events.add(new MemberEvent(kind(status), seen));
            } else if (!previous.tags().equals(seen.tags())) {
                events.add(new MemberEvent(MemberEvent.Kind.UPDATED, seen));
            }
        }
        before.values().forEach(reaped -> events.add(new MemberEvent(MemberEvent.Kind.REAPED, reaped)));
        viewer.setView(view);
        events.forEach(viewer.hub()::member);
    }

    /** A member that left keeps that status, even for members that were partitioned from it. */
    private MemberStatus status(MemoryPool viewer, MemoryPool other, @Nullable Member previous) {
        if (other.self().status() == MemberStatus.LEFT) {
            return MemberStatus.LEFT;
        }
        if (other.isOpen() && canReach(viewer.self().name(), other.self().name())) {
            return MemberStatus.ALIVE;
        }
        return previous != null && previous.status() == MemberStatus.LEFT ? MemberStatus.LEFT : MemberStatus.FAILED;
    }

    private static MemberEvent.Kind kind(MemberStatus status) {
        return switch (status) {
            case LEFT, LEAVING -> MemberEvent.Kind.LEFT;
            case FAILED -> MemberEvent.Kind.FAILED;
            default -> MemberEvent.Kind.JOINED;
        };
    }

    /** Marks a stopped member as left, or removes it if {@code prune} is set. */
    synchronized boolean forceLeave(String name, boolean prune) {
        MemoryPool pool = pools.get(name);
        if (pool == null) {
            return false;
        }
        if (!pool.isOpen()) {
            pool.markLeft();
            if (prune) {
                pools.remove(name);
            }
            refresh();
        }
        return true;
    }

    /** Delivers a user event to every member that the sender can reach, including itself. */
    synchronized void event(String sender, UserEvent event) {
        for (MemoryPool pool : pools.values()) {
            if (pool.isOpen() && canReach(sender, pool.self().name())) {
                pool.hub().event(event);
            }
        }
    }
}

package dev.praetor.embedded;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.SingleMemberPool;
import dev.praetor.gossip.UserEvent;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One member's view of a {@link MemoryGossip}. Thread-safe. */
final class MemoryPool implements Pool {

    private final MemoryGossip gossip;
    private final PoolHub hub;
    /** Holds this member's own state. */
    private final SingleMemberPool local;

    private volatile List<Member> view = List.of();
    private volatile boolean open = true;

    MemoryPool(MemoryGossip gossip, Member self, PoolHub hub) {
        this.gossip = gossip;
        this.hub = hub;
        this.local = new SingleMemberPool(self, new PoolListener() {
            @Override
            public void member(MemberEvent event) {}

            @Override
            public void event(UserEvent event) {
                gossip.event(self.name(), event);
            }
        });
    }

    PoolHub hub() {
        return hub;
    }

    /** Returns whether this member is running. */
    boolean isOpen() {
        return open;
    }

    void setView(List<Member> members) {
        view = List.copyOf(members);
    }

    void markLeft() {
        local.leave().cancel();
    }

    @Override
    public Member self() {
        return local.self();
    }

    @Override
    public List<Member> members() {
        return view;
    }

    @Override
    public int aliveMembers() {
        return (int) view.stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .count();
    }

    @Override
    public Reply<Integer> join(List<String> addresses, boolean ignoreOldEvents) {
        return local.join(addresses, ignoreOldEvents);
    }

    @Override
    public Reply<Void> leave() {
        Reply<Void> done = local.leave();
        gossip.refresh();
        return done;
    }

    @Override
    public void setVisible(boolean present) {
        local.setVisible(present);
    }

    @Override
    public Reply<Boolean> forceLeave(String name, boolean prune) {
        return Reply.of(gossip.forceLeave(name, prune));
    }

    @Override
    public Reply<Duration> timeUntilReaped(String name) {
        return local.timeUntilReaped(name);
    }

    @Override
    public Reply<Void> event(String name, byte[] payload, boolean coalesce) {
        // The delivery needs both locks, and the pool's must come first.
        synchronized (gossip) {
            return local.event(name, payload, coalesce);
        }
    }

    @Override
    public Reply<Void> tags(Map<String, String> tags) {
        Reply<Void> done = local.tags(tags);
        gossip.refresh();
        return done;
    }

    @Override
    public Coord coordinate() {
        return local.coordinate();
    }

    /** All members are at the origin. */
    @Override
    public @Nullable Coord coordinate(String name) {
        return view.stream().anyMatch(member -> member.name().equals(name)) ? Coordinates.origin() : null;
    }

    @Override
    public Reply<KeyringResult> installKey(String key, int relayFactor) {
        return local.installKey(key, relayFactor);
    }

    @Override
    public Reply<KeyringResult> useKey(String key, int relayFactor) {
        return local.useKey(key, relayFactor);
    }

    @Override
    public Reply<KeyringResult> removeKey(String key, int relayFactor) {
        return local.removeKey(key, relayFactor);
    }

    @Override
    public Reply<KeyringResult> listKeys(int relayFactor) {
        return local.listKeys(relayFactor);
    }

    @Override
    public boolean encrypted() {
        return local.encrypted();
    }

    @Override
    public Map<String, String> stats() {
        return local.stats();
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            gossip.refresh();
        }
    }
}

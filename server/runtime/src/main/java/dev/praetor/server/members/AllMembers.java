package dev.praetor.server.members;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Membership;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.gossip.serf.SerfTimings;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.TableReader;
import dev.praetor.state.table.TableVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server's view of all agents in its datacenter: the members of the LAN pool, and the agents without gossip, whose
 * membership is in the state. Code that concerns client agents uses this view, so it need not tell the two kinds apart.
 *
 * <p>An agent can change from one kind to the other, so a name may be in both. Its stored row then applies, unless only
 * the pool has it alive. The leader deletes the row in that case, so a row is always the later of two dead entries.
 *
 * <p>Thread-safe. Events arrive on the pool's thread and on the apply thread.
 */
public final class AllMembers implements Membership, PoolListener {

    /** Marks an agent without gossip as left, which only the leader can do. */
    @FunctionalInterface
    public interface Removal {
        Reply<Void> forceLeave(String name, boolean prune);
    }

    private record Converted(TableReader<HeartbeatAgent> table, List<Member> members) {}

    private final String datacenter;
    private final Pool lan;
    private final ExpiryClock clock;
    private final Removal removal;
    private final PoolHub events = new PoolHub();

    private volatile TableReader<HeartbeatAgent> table = TableVersion.empty(HeartbeatStateModule.AGENTS);
    private volatile @Nullable Converted converted;
    private volatile Runnable onEmptinessChange = () -> {};
    private volatile SerfTimings timings = SerfTimings.DEFAULT;

    public AllMembers(String datacenter, Pool lan, ExpiryClock clock, Removal removal) {
        this.datacenter = datacenter;
        this.lan = lan;
        this.clock = clock;
        this.removal = removal;
    }

    /** Applies the pool's {@code reconnect_timeout}, or zero for the default, to agents without gossip too. */
    public void setReconnectTimeout(Duration timeout) {
        timings = SerfTimings.DEFAULT.withReconnectTimeout(timeout);
    }

    /** Publishes the changes of both kinds of member, but no user events. */
    public PoolHub events() {
        return events;
    }

    @Override
    public Member self() {
        return lan.self();
    }

    @Override
    public List<Member> members() {
        List<Member> stored = storedMembers();
        if (stored.isEmpty()) {
            return lan.members();
        }
        List<Member> all = new ArrayList<>();
        Set<String> overridden = new HashSet<>();
        for (Member member : lan.members()) {
            HeartbeatAgent row = row(member.name());
            if (row == null) {
                all.add(member);
            } else if (overrides(member, row)) {
                all.add(member);
                overridden.add(row.name());
            }
        }
        stored.stream().filter(member -> !overridden.contains(member.name())).forEach(all::add);
        return all;
    }

    @Override
    public List<Member> membersNamed(String name) {
        HeartbeatAgent row = row(name);
        List<Member> gossiping = lan.membersNamed(name);
        if (row == null) {
            return gossiping;
        }
        List<Member> overriding =
                gossiping.stream().filter(member -> overrides(member, row)).toList();
        return overriding.isEmpty() ? List.of(HeartbeatMembers.of(datacenter, row)) : overriding;
    }

    /** A server always keeps its name, because its member decides whether it stays a Raft peer. */
    private static boolean overrides(Member gossiping, HeartbeatAgent row) {
        return ServerMember.ofPeer(gossiping) != null && gossiping.status() != MemberStatus.LEFT
                || gossiping.status() == MemberStatus.ALIVE && row.status() != HeartbeatAgent.ALIVE;
    }

    /** Returns whether a member of the LAN pool has taken over a row's name. */
    public boolean isOverridden(HeartbeatAgent row) {
        return lan.membersNamed(row.name()).stream().anyMatch(member -> overrides(member, row));
    }

    /** Returns the row of an agent without gossip, or null. */
    public @Nullable HeartbeatAgent row(String name) {
        return HeartbeatStateModule.find(table, name);
    }

    /** Returns whether an agent without gossip has a row of its own, and is alive. */
    public boolean isAlive(AgentDetails agent) {
        return HeartbeatAgent.statusOf(agent, row(agent.name())) == HeartbeatAgent.ALIVE;
    }

    /** Returns the number of live pool members and stored agents, without listing them. */
    public int approximateCount() {
        return lan.aliveMembers() + table.rows().size();
    }

    /** Returns only the agents without gossip, by name. Racing threads may each rebuild the list. */
    @SuppressWarnings("ReferenceEquality") // the same version means that nothing changed
    public List<Member> storedMembers() {
        TableReader<HeartbeatAgent> current = table;
        Converted latest = converted;
        if (latest == null || latest.table() != current) {
            latest = new Converted(
                    current,
                    HeartbeatStateModule.list(current).stream()
                            .map(row -> HeartbeatMembers.of(datacenter, row))
                            .toList());
            converted = latest;
        }
        return latest.members();
    }

    /** Returns the agents without gossip that {@link #members} lists and whose names sort after a name. Lazy. */
    public Stream<Member> storedMembersAfter(String name) {
        return HeartbeatStateModule.after(table, name)
                .filter(row -> !isOverridden(row))
                .map(row -> HeartbeatMembers.of(datacenter, row));
    }

    /** Returns the members of the LAN pool that {@link #members} lists. */
    public Stream<Member> poolMembers() {
        return lan.members().stream().filter(member -> {
            HeartbeatAgent row = row(member.name());
            return row == null || overrides(member, row);
        });
    }

    /** Tells one listener whether any agent without gossip is stored, now and after each change. It must not block. */
    public void followStored(Consumer<Boolean> listener) {
        Object order = new Object();
        onEmptinessChange = () -> {
            synchronized (order) {
                listener.accept(table.rows().size() > 0);
            }
        };
        onEmptinessChange.run();
    }

    /** Works for an agent without gossip only on the leader. */
    @Override
    public Reply<Boolean> forceLeave(String name, boolean prune) {
        if (row(name) == null) {
            return lan.forceLeave(name, prune);
        }
        // An entry from the time when the agent gossiped would otherwise apply again once the row is gone.
        lan.forceLeave(name, prune).whenDone(_ -> {});
        return removal.forceLeave(name, prune).map(_ -> true);
    }

    @Override
    public Reply<Duration> timeUntilReaped(String name) {
        HeartbeatAgent row = row(name);
        if (row == null || isOverridden(row)) {
            return lan.timeUntilReaped(name);
        }
        Duration remaining = Duration.between(clock.now(), reapTime(row));
        return Reply.of(row.status() == HeartbeatAgent.FAILED && remaining.isPositive() ? remaining : Duration.ZERO);
    }

    /** Returns when the row of an agent that has failed or left is deleted. */
    public Instant reapTime(HeartbeatAgent row) {
        Duration own = row.details().reconnectTimeout();
        Duration afterFailure = own.isPositive() ? own : timings.reconnectTimeout();
        return Instant.ofEpochMilli(row.sinceMillis())
                .plus(row.status() == HeartbeatAgent.LEFT ? timings.tombstoneTimeout() : afterFailure);
    }

    /** Follows a commit. Runs on the apply thread. */
    public void committed(StateSnapshot state, ChangeSet changes) {
        replaced(state);
        changes.forEach(
                HeartbeatStateModule.AGENTS,
                change -> publish(new MemberEvent(kind(change), HeartbeatMembers.of(datacenter, change.row()))));
    }

    /** Publishes no events, because only leader tasks need them, and those read all members when they start. */
    public void replaced(StateSnapshot state) {
        boolean wasEmpty = table.rows().size() == 0;
        table = state.table(HeartbeatStateModule.AGENTS);
        if (wasEmpty != (table.rows().size() == 0)) {
            onEmptinessChange.run();
        }
    }

    private static MemberEvent.Kind kind(Change<HeartbeatAgent> change) {
        HeartbeatAgent before = change.before();
        HeartbeatAgent after = change.after();
        return switch (after == null ? HeartbeatAgent.NONE : after.status()) {
            case HeartbeatAgent.ALIVE ->
                before != null && before.status() == HeartbeatAgent.ALIVE
                        ? MemberEvent.Kind.UPDATED
                        : MemberEvent.Kind.JOINED;
            case HeartbeatAgent.LEFT -> MemberEvent.Kind.LEFT;
            case HeartbeatAgent.NONE -> MemberEvent.Kind.REAPED;
            default -> MemberEvent.Kind.FAILED;
        };
    }

    @Override
    public void member(MemberEvent event) {
        publish(event);
    }

    @Override
    public void event(UserEvent event) {}

    /** If the other kind of entry applies to the name, listeners get that one instead. */
    private void publish(MemberEvent event) {
        List<Member> applying = membersNamed(event.member().name());
        boolean isHidden =
                !applying.isEmpty() && NoGossipTag.isSet(applying.getFirst()) != NoGossipTag.isSet(event.member());
        events.member(isHidden ? new MemberEvent(MemberEvent.Kind.UPDATED, applying.getFirst()) : event);
    }
}

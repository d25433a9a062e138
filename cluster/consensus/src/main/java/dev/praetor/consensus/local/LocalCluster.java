package dev.praetor.consensus.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.Proposal;
import dev.praetor.state.StateSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The state shared by the members of an in-memory cluster: the committed log, the configuration, the leader and term,
 * and network partitions.
 *
 * <p>It provides Raft's guarantees without exchanging messages. An entry commits as soon as a leader that can reach a
 * quorum appends it. A leader without a quorum holds its proposals until the partition heals or the election timeout
 * expires. Members learn of committed entries when the leader can reach them. An election picks the first voter, in
 * configuration order, that can reach a quorum, and a leader stays in office for as long as it can reach one. Nothing
 * depends on randomness or real time, so a run with a manual clock and a deterministic executor is exactly
 * reproducible.
 *
 * <p>Thread-safe. The lock is never held during callbacks.
 */
public final class LocalCluster {

    /** As in Consul, the bootstrap configuration has term 1 and the first election has term 2. */
    private static final long BOOTSTRAP_TERM = 1;

    private static final int RETAINED_ENTRIES = 10_000;

    private final Clock clock;
    private final Timers timers;
    private final Duration electionTimeout;

    @GuardedBy("this")
    private final LocalLog log = new LocalLog();

    @GuardedBy("this")
    private final SequencedMap<String, Member> members = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<String, LocalConsensus> running = new HashMap<>();
    /** The partition of each member, 0 by default. Members in different partitions cannot reach each other. */
    @GuardedBy("this")
    private final Map<String, Integer> partitions = new HashMap<>();
    /** The commit index known to each running member. */
    @GuardedBy("this")
    private final Map<String, Long> commitIndexes = new HashMap<>();
    /** When each running member last had contact with a leader, in monotonic nanoseconds. */
    @GuardedBy("this")
    private final Map<String, Long> lastContact = new HashMap<>();

    @GuardedBy("this")
    private long term = BOOTSTRAP_TERM;

    @GuardedBy("this")
    private long termStart;

    @GuardedBy("this")
    private String leader = "";

    @GuardedBy("this")
    private boolean electionPending;
    /** The leader while it can reach a quorum. Derived from the fields above and updated whenever they change. */
    private volatile @Nullable ActiveLeader activeLeader;

    private record ActiveLeader(String leader, long term) {}

    /** Creates a cluster whose members are not running yet. The timers must use the given clock. */
    public LocalCluster(Collection<Member> initial, Clock clock, Timers timers, Duration electionTimeout) {
        this.clock = clock;
        this.timers = timers;
        this.electionTimeout = electionTimeout;
        for (Member member : initial) {
            members.put(member.id(), member);
        }
        log.append(BOOTSTRAP_TERM, null);
    }

    /** Partitions the given members from the rest. They can still reach each other. */
    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    public void isolate(Collection<String> ids) {
        change(() -> {
            int partition = partitions.values().stream()
                            .mapToInt(Integer::intValue)
                            .max()
                            .orElse(0)
                    + 1;
            ids.forEach(id -> partitions.put(id, partition));
        });
    }

    /** Removes all partitions. */
    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    public void heal() {
        change(partitions::clear);
    }

    /**
     * Discards the entries that all running members have applied, so that a member that starts later needs a snapshot.
     */
    void truncate() {
        synchronized (this) {
            log.truncate(firstNeededIndex() - 1);
        }
    }

    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    void join(LocalConsensus node) {
        change(() -> {
            running.put(node.id(), node);
            commitIndexes.put(node.id(), 0L);
        });
    }

    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    void leave(LocalConsensus node) {
        change(() -> {
            if (running.remove(node.id(), node)) {
                commitIndexes.remove(node.id());
                lastContact.remove(node.id());
                if (leader.equals(node.id())) {
                    leader = "";
                }
            }
        });
    }

    private void change(Runnable mutation) {
        List<LocalConsensus> toWake;
        synchronized (this) {
            mutation.run();
            replicate();
            ensureLeader();
            activeLeader = hasActiveLeader() ? new ActiveLeader(leader, term) : null;
            toWake = List.copyOf(running.values());
        }
        toWake.forEach(LocalConsensus::wake);
    }

    /** Elects a sole voter immediately. With several voters, schedules an election after the timeout. */
    @GuardedBy("this")
    private void ensureLeader() {
        if (hasActiveLeader() || electionPending) {
            return;
        }
        if (leader.isEmpty() && voters() == 1) {
            elect();
            return;
        }
        electionPending = true;
        timers.schedule(electionTimeout, this::electionTimedOut);
    }

    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    private void electionTimedOut() {
        change(() -> {
            electionPending = false;
            if (!hasActiveLeader()) {
                elect();
            }
        });
    }

    @GuardedBy("this")
    private boolean hasActiveLeader() {
        return !leader.isEmpty() && reachesQuorum(leader);
    }

    @GuardedBy("this")
    private void elect() {
        leader = "";
        for (Member member : members.values()) {
            if (member.voter() && reachesQuorum(member.id()) && hasState(member.id())) {
                lead(member.id());
                return;
            }
        }
    }

    @GuardedBy("this")
    private void lead(String id) {
        leader = id;
        term++;
        termStart = log.append(term, null);
        replicate();
    }

    @GuardedBy("this")
    private long voters() {
        return members.values().stream().filter(Member::voter).count();
    }

    @GuardedBy("this")
    private boolean reachesQuorum(String id) {
        long reached = 0;
        for (Member member : members.values()) {
            if (member.voter() && canReach(id, member.id())) {
                reached++;
            }
        }
        return running.containsKey(id) && reached * 2 > voters();
    }

    @GuardedBy("this")
    private boolean canReach(String from, String to) {
        return running.containsKey(to) && partitionOf(from) == partitionOf(to);
    }

    /**
     * Returns whether a running member has or can replay all committed entries. A member that restarted empty may need
     * a snapshot first.
     */
    @GuardedBy("this")
    private boolean hasState(String id) {
        LocalConsensus node = running.get(id);
        return node != null && node.appliedIndex() + 1 >= log.firstIndex();
    }

    @GuardedBy("this")
    private int partitionOf(String id) {
        return partitions.getOrDefault(id, 0);
    }

    /** Replicates the log to every member that a leader with a quorum can reach. */
    @GuardedBy("this")
    private void replicate() {
        if (!hasActiveLeader()) {
            return;
        }
        for (String id : running.keySet()) {
            if (canReach(leader, id)) {
                commitIndexes.put(id, log.lastIndex());
                lastContact.put(id, clock.nanoTime());
            }
        }
    }

    /**
     * Appends a leader's proposals.
     *
     * @return the index of the first entry, 0 if the leader cannot reach a quorum, or -1 if it is no longer the leader
     *     in that term
     */
    long append(String id, long inTerm, List<Proposal> proposals) {
        List<LocalConsensus> toWake;
        long first;
        synchronized (this) {
            if (!leads(id, inTerm)) {
                return -1;
            }
            if (!confirms(id, inTerm)) {
                return 0;
            }
            first = log.lastIndex() + 1;
            for (Proposal proposal : proposals) {
                log.append(inTerm, proposal.command());
            }
            replicate();
            toWake = others(id);
        }
        toWake.forEach(LocalConsensus::wake);
        return first;
    }

    @GuardedBy("this")
    private List<LocalConsensus> others(String id) {
        if (running.size() == 1) {
            return List.of();
        }
        List<LocalConsensus> result = new ArrayList<>(running.values());
        result.remove(running.get(id));
        return List.copyOf(result);
    }

    @GuardedBy("this")
    private boolean leads(String id, long inTerm) {
        return leader.equals(id) && term == inTerm;
    }

    /**
     * Returns whether the member is the leader in that term and can reach a quorum. Lock-free, because every consistent
     * read calls it.
     */
    boolean confirms(String id, long inTerm) {
        ActiveLeader active = activeLeader;
        return active != null && active.term() == inTerm && active.leader().equals(id);
    }

    /** Returns the next step for a member that has applied the log up to {@code applied}. */
    synchronized Step next(String id, long applied, int limit) {
        long commitIndex = commitIndexes.getOrDefault(id, 0L);
        if (applied >= commitIndex) {
            return Step.Idle.INSTANCE;
        }
        LocalConsensus source = running.get(leader);
        if (applied + 1 < log.firstIndex()) {
            return source == null || !canReach(leader, id) ? Step.Idle.INSTANCE : new Step.Install(source);
        }
        return new Step.Apply(log.read(applied + 1, commitIndex, limit));
    }

    /** Called after a member applies entries. Discards the entries that are no longer needed. */
    synchronized void applied() {
        log.truncate(Math.max(firstNeededIndex() - 1, log.lastIndex() - RETAINED_ENTRIES));
    }

    @GuardedBy("this")
    private long firstNeededIndex() {
        long needed = log.lastIndex();
        for (LocalConsensus node : running.values()) {
            needed = Math.min(needed, node.appliedIndex());
        }
        return needed + 1;
    }

    /** Returns the leadership as seen by a member that has applied the log up to {@code applied}. */
    synchronized Leadership leadership(String id, long applied) {
        if (leader.isEmpty() || !(leader.equals(id) || canReach(leader, id))) {
            return new Leadership(term, "", false);
        }
        return new Leadership(term, leader, leader.equals(id) && applied >= termStart);
    }

    synchronized List<Member> members() {
        return List.copyOf(members.values());
    }

    synchronized long highestCommitIndex() {
        return commitIndexes.isEmpty() ? 0 : Collections.max(commitIndexes.values());
    }

    /** Returns the commit index known to a member. */
    synchronized long commitIndex(String id) {
        return commitIndexes.getOrDefault(id, 0L);
    }

    synchronized long lastTerm() {
        return log.lastTerm();
    }

    /**
     * Returns the milliseconds since a member's last contact with a leader: 0 on the leader, and -1 if there has been
     * no contact.
     */
    synchronized long lastContactMillis(String id) {
        if (leader.equals(id) || (hasActiveLeader() && canReach(leader, id))) {
            return 0;
        }
        Long nanos = lastContact.get(id);
        return nanos == null ? -1 : Duration.ofNanos(clock.nanoTime() - nanos).toMillis();
    }

    /**
     * Changes the configuration by appending an entry as the leader.
     *
     * @return the error, or null on success
     */
    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    @Nullable
    String reconfigure(String id, long inTerm, Reconfiguration change) {
        synchronized (this) {
            if (!confirms(id, inTerm)) {
                return "node is not the leader";
            }
            String error = change.validate(members);
            if (error != null) {
                return error;
            }
        }
        change(() -> {
            change.apply(members);
            log.append(term, null);
            replicate();
            Member self = members.get(leader);
            if (self == null || !self.voter()) {
                leader = "";
            }
        });
        return null;
    }

    /**
     * Transfers leadership to the target, or to the next voter if the target is empty.
     *
     * @return the error, or null on success
     */
    @SuppressWarnings("GuardedBy") // change runs its argument under the lock.
    @Nullable
    String transfer(String id, long inTerm, String target) {
        synchronized (this) {
            if (!confirms(id, inTerm)) {
                return "node is not the leader";
            }
            if (successor(id, target) == null) {
                return target.isEmpty() ? "cannot find peer" : "cannot transfer leadership to " + target;
            }
        }
        change(() -> {
            String successor = successor(id, target);
            if (successor != null) {
                lead(successor);
            }
        });
        return null;
    }

    @GuardedBy("this")
    private @Nullable String successor(String id, String target) {
        for (Member member : members.values()) {
            boolean matches =
                    target.isEmpty() ? !member.id().equals(id) : member.id().equals(target);
            if (matches && member.voter() && canReach(id, member.id()) && hasState(member.id())) {
                return member.id();
            }
        }
        return null;
    }

    /** A member's next step. */
    sealed interface Step {

        /** The member has applied all entries it knows of. */
        enum Idle implements Step {
            INSTANCE
        }

        /** The member applies these entries. */
        record Apply(List<LocalEntry> entries) implements Step {}

        /** The member installs another member's state, because the entries it needs were discarded. */
        record Install(LocalConsensus source) implements Step {}
    }

    /** A state with the index and term of the last log entry it includes. */
    record Published(StateSnapshot snapshot, long raftIndex, long raftTerm) {}
}

package dev.praetor.migration;

import dev.praetor.base.time.Clock;
import dev.praetor.migration.raft.LogReceiver;
import dev.praetor.model.migration.ConsulServerLog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Keeps a standby's acknowledgments from standing in for a quorum. Thread-safe.
 *
 * <p>Consul's leader ignores non-voters when it commits and when it renews its lease. But when it verifies its
 * leadership for a consistent read, its Raft library counts a successful response from any peer. A deposed leader that
 * can still reach a standby could then serve an old value. So the standby acknowledges only if a majority of the voters
 * has just reported the sender's term. That makes its response as good as the voters' own, delayed by at most
 * {@link #VALIDITY}; the library also counts responses that were delayed in the network.
 *
 * <p>The same check reads the sender's configuration, because the entries that the standby skipped could have made it a
 * voter.
 */
final class LeaderGuard implements LogReceiver.Guard {

    /** Well below the shortest time in which Consul replaces an unreachable leader, which is one second. */
    static final Duration VALIDITY = Duration.ofMillis(250);

    /** Blocking queries to Consul's servers. */
    interface Queries {
        long term(ConsulServerLog server) throws IOException;

        Set<String> voters(ConsulServerLog server) throws IOException;
    }

    private record Confirmation(String leaderId, long term, long askedNanos) {}

    private final String selfId;
    private final List<ConsulServerLog> voters;
    private final Queries consul;
    private final Clock clock;
    private volatile Confirmation last = new Confirmation("", -1, 0);

    LeaderGuard(String selfId, List<ConsulServerLog> voters, Queries consul, Clock clock) {
        this.selfId = selfId;
        this.voters = voters;
        this.consul = consul;
        this.clock = clock;
    }

    @Override
    public void confirm(String leaderId, long term) throws IOException {
        long now = clock.nanoTime();
        Confirmation known = last;
        if (known.term() == term
                && known.leaderId().equals(leaderId)
                && now - known.askedNanos() < VALIDITY.toNanos()) {
            return;
        }
        ConsulServerLog leader = voters.stream()
                .filter(voter -> voter.id().equals(leaderId))
                .findFirst()
                .orElseThrow(() -> new IOException("the sender was not a voter in the preflight"));
        Set<String> current = consul.voters(leader);
        if (current.contains(selfId)) {
            throw new IOException("the configuration lists this standby as a voter");
        }
        int missing = current.size() / 2;
        for (ConsulServerLog voter : voters) {
            if (missing > 0 && !voter.equals(leader) && current.contains(voter.id()) && isIn(voter, term)) {
                missing--;
            }
        }
        if (missing > 0) {
            throw new IOException("no majority of the voters is in term " + term);
        }
        last = new Confirmation(leaderId, term, now);
    }

    private boolean isIn(ConsulServerLog voter, long term) {
        try {
            return consul.term(voter) == term;
        } catch (IOException unreachable) {
            return false;
        }
    }
}

package dev.praetor.model.recovery;

import java.util.Collection;
import java.util.List;

/**
 * Decides whether some servers can run the cluster. Every automatic step passes the {@linkplain VoterState working}
 * servers that it would leave. Pure.
 *
 * @param voters identifies the voters, usually by node ID
 * @param oldVoters the previous voters during a membership change, which needs a majority of both; otherwise empty
 */
public record Quorum(List<String> voters, List<String> oldVoters) {
    public static Quorum of(List<String> voters) {
        return new Quorum(voters, List.of());
    }

    /** Returns how many more of these servers can fail; negative if they are no quorum. Ignores non-voters. */
    public int tolerance(Collection<String> servers) {
        int spare = spare(voters, servers);
        return oldVoters.isEmpty() ? spare : Math.min(spare, spare(oldVoters, servers));
    }

    private static int spare(List<String> voters, Collection<String> servers) {
        return (int) voters.stream().filter(servers::contains).count() - (voters.size() / 2 + 1);
    }

    public boolean isMetBy(Collection<String> servers) {
        return tolerance(servers) >= 0;
    }

    /** Returns whether the other working servers are a quorum. */
    public boolean isMetWithout(String id, Collection<String> working) {
        return isMetBy(working.stream().filter(other -> !other.equals(id)).toList());
    }

    /**
     * Returns whether the cluster is no worse off once a server has lost its vote. That always holds for an even number
     * of voters, because the quorum then shrinks by one too. Keeping one of two voters after it has left would even cause
     * an outage.
     */
    public boolean allowsRemovalOf(String id, Collection<String> working) {
        return !voters.contains(id) || voters.size() % 2 == 0 || isMetWithout(id, working);
    }

    /** Returns the quorum after a server's removal. */
    public Quorum without(String id) {
        return of(voters.stream().filter(other -> !other.equals(id)).toList());
    }
}

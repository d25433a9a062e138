package dev.praetor.server.admission;

import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.server.members.ServerMember;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds the smallest capacity among this server and the voters. Capacities travel in gossip, so a new leader knows them
 * at once, including those of failed voters. Thread-safe.
 */
public final class StoreQuota {

    private static final long REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** The default heaps of equal machines differ slightly, and a restore leaves an eighth of the heap free. */
    private static final int SIMILAR_DIVISOR = 32;

    private final Consensus raft;
    private final Pool lan;
    private final String nodeName;
    private final Clock clock;
    private volatile @Nullable Smallest cached;

    private record Smallest(long capacity, String server, long foundNanos) {}

    public StoreQuota(Consensus raft, Pool lan, String nodeName, Clock clock) {
        this.raft = raft;
        this.lan = lan;
        this.nodeName = nodeName;
        this.clock = clock;
    }

    public StoreUsage usage() {
        long now = clock.nanoTime();
        Smallest smallest = cached;
        if (smallest == null || now - smallest.foundNanos() >= REFRESH_NANOS) {
            smallest = findSmallest(now);
            cached = smallest;
        }
        return new StoreUsage(raft.snapshot().heapBytes(), smallest.capacity(), smallest.server());
    }

    /**
     * Whether a restore that fits in this server's heap also fits on the other voters. It may not on a smaller one, or
     * on an earlier release, which reports no capacity and copies even the unchanged rows.
     */
    boolean votersRestoreAlike() {
        long similar = CapacityTag.LOCAL - CapacityTag.LOCAL / SIMILAR_DIVISOR;
        return lan.members().stream()
                .filter(member -> ServerMember.ofPeer(member) != null
                        && !member.name().equals(nodeName)
                        && isVoter(member.tag("id")))
                .mapToLong(CapacityTag::of)
                .allMatch(capacity -> capacity >= similar && capacity != Long.MAX_VALUE);
    }

    private Smallest findSmallest(long now) {
        Smallest smallest = new Smallest(CapacityTag.LOCAL, nodeName, now);
        for (Member member : lan.members()) {
            long capacity = CapacityTag.of(member);
            if (capacity < smallest.capacity() && isVoter(member.tag("id"))) {
                smallest = new Smallest(capacity, member.name(), now);
            }
        }
        return smallest;
    }

    private boolean isVoter(String id) {
        return raft.members().stream()
                .anyMatch(peer -> peer.voter() && peer.id().equals(id));
    }
}

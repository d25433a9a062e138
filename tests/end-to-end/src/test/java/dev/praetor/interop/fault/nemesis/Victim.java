package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** The target of a fault. */
enum Victim {
    LEADER,
    FOLLOWER,
    ALL;

    /** Returns at least one server. During an election, it waits for the result. */
    List<ServerProcess> of(Cluster cluster, SplittableRandom random) {
        return switch (this) {
            case LEADER -> List.of(Tenure.awaitLeader(cluster));
            case FOLLOWER -> {
                List<ServerProcess> followers = cluster.without(Tenure.awaitLeader(cluster));
                yield List.of(followers.get(random.nextInt(followers.size())));
            }
            case ALL -> cluster.servers();
        };
    }

    /** Returns whether a cluster of this size has such a server. */
    boolean existsAmong(int servers) {
        return this != FOLLOWER || servers > 1;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

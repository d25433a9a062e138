package dev.praetor.server.recovery;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A model of what Raft can do on faulty servers. It is the oracle of {@link TwoFaultsTest}, and uses no product code.
 *
 * @param configurations the sets of voters that each need a majority; two while a change is uncommitted
 * @param leader empty if the cluster needs an election
 * @param gone the servers that a step has taken out of service
 */
record FaultyCluster(List<List<String>> configurations, String leader, List<Fault> faults, Set<String> gone) {
    enum Kind {
        DOWN,
        REPAIRING,
        SLOW_DISK,
        HUNG_DISK,
        /** Nobody knows of it, and a running server heals it from memory, so it must hold up no step. */
        OLD_DAMAGE
    }

    /** How well the cluster serves writes, worst first. */
    enum Service {
        NONE,
        SLOW,
        NORMAL
    }

    record Fault(String server, Kind kind) {}

    List<String> voters() {
        return configurations.getLast();
    }

    boolean has(String id, Kind kind) {
        return faults.contains(new Fault(id, kind));
    }

    boolean canLead(String id) {
        return !id.isEmpty() && !gone.contains(id) && !has(id, Kind.DOWN) && !has(id, Kind.REPAIRING);
    }

    boolean syncs(String id) {
        return canLead(id) && !has(id, Kind.HUNG_DISK);
    }

    boolean syncsFast(String id) {
        return syncs(id) && !has(id, Kind.SLOW_DISK);
    }

    boolean most(Predicate<String> condition) {
        return configurations.stream()
                .allMatch(ids -> ids.stream().filter(condition).count()
                        > ids.stream().filter(condition.negate()).count());
    }

    /** A leader keeps its office on a hung disk, and only fast disks finish an election. */
    Service service() {
        if (canLead(leader) && !syncs(leader)) {
            return Service.NONE;
        }
        if (most(this::syncsFast)) {
            return Service.NORMAL;
        }
        return canLead(leader) && most(this::syncs) ? Service.SLOW : Service.NONE;
    }

    FaultyCluster withFaults(List<Fault> remaining) {
        return new FaultyCluster(configurations, leader, remaining, gone);
    }

    FaultyCluster withLeader(String id) {
        return new FaultyCluster(configurations, id, faults, gone);
    }

    FaultyCluster withoutServer(String id) {
        return new FaultyCluster(configurations, leader, faults, Set.of(id));
    }

    FaultyCluster withoutVotes(List<String> ids) {
        List<String> rest = voters().stream().filter(id -> !ids.contains(id)).toList();
        FaultyCluster joint = new FaultyCluster(List.of(voters(), rest), leader, faults, gone);
        return joint.most(this::syncs) ? new FaultyCluster(List.of(rest), leader, faults, gone) : joint;
    }
}

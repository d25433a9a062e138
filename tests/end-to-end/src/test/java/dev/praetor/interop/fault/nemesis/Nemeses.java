package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Layout;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** All kinds of faults. */
public final class Nemeses {

    private Nemeses() {}

    /** Returns the names of all faults. */
    public static List<String> names() {
        return all().map(Nemesis::name).toList();
    }

    /** Returns the names of the faults that can be injected into such a cluster. */
    public static List<String> namesFor(Layout layout) {
        return all().filter(nemesis -> nemesis.appliesTo(layout))
                .map(Nemesis::name)
                .toList();
    }

    public static Nemesis named(String name) {
        return all().filter(nemesis -> nemesis.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("unknown fault \"" + name + "\"; the faults are " + names()));
    }

    private static Stream<Nemesis> all() {
        Stream<Nemesis> network = Stream.of(Partition.Shape.values()).map(Partition::new);
        Stream<Nemesis> others = Stream.of(
                new Kill(Victim.LEADER),
                new Kill(Victim.FOLLOWER),
                new Kill(Victim.ALL),
                new PowerLoss(Victim.LEADER),
                new PowerLoss(Victim.FOLLOWER),
                new PowerLoss(Victim.ALL),
                new Pause(Victim.LEADER),
                new Pause(Victim.FOLLOWER),
                new Pause(Victim.ALL),
                new RollingRestart(),
                new SlowDisk(Victim.LEADER),
                new SlowDisk(Victim.FOLLOWER),
                new SlowDisk(Victim.ALL),
                new BrokenDisk(Victim.LEADER, false),
                new BrokenDisk(Victim.FOLLOWER, true),
                new BrokenDisk(Victim.LEADER, true),
                new FilledDisk(Victim.LEADER),
                new FilledDisk(Victim.FOLLOWER),
                new ClockJumps(),
                new TornTail(Victim.LEADER),
                new TornTail(Victim.ALL),
                new MembershipChange(),
                new Stutter(),
                new ConnectionResets(),
                new LeadershipTransfers(),
                new SnapshotInstall(),
                new LostDisk());
        Stream<Nemesis> minority = Stream.of(Victim.FOLLOWER, Victim.LEADER)
                .flatMap(victim -> Stream.of(MinorityFault.Kind.values()).map(kind -> new MinorityFault(victim, kind)));
        return Stream.of(others, network, minority).flatMap(Function.identity());
    }
}

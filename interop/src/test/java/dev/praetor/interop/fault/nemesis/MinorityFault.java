package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Impairs one server and checks availability. All other servers must accept writes while the fault lasts, and a
 * follower's fault must not depose the leader.
 */
record MinorityFault(Victim victim, Kind kind) implements Nemesis {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The firewalls block connections by their direction, so responses on the other connections still pass. */
    enum Kind {
        /** The other servers cannot connect to the victim's server port. */
        INBOUND,
        /** The victim cannot connect to the other servers' ports. */
        OUTBOUND,
        /** The victim's process is stopped, but its connections stay open. */
        FROZEN
    }

    @Override
    public String name() {
        return "minority " + victim.label() + " " + kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean appliesTo(Cluster cluster) {
        return cluster.servers().size() >= 3 && (kind == Kind.FROZEN || cluster.hasNetwork());
    }

    @Override
    public void inject(Cluster cluster, FaultContext context) throws IOException {
        Tenure before = Tenure.begin(cluster, LIMIT);
        List<ServerProcess> followers = without(cluster, before.leader());
        ServerProcess target = victim == Victim.LEADER
                ? before.leader()
                : followers.get(context.random().nextInt(followers.size()));
        List<ServerProcess> healthy = without(cluster, target);
        context.print(
                name() + ": " + target.name() + ", led by " + before.leader().name() + " in term " + before.term());
        impair(cluster, target, healthy);
        // Write nothing for a few election timeouts, because only a follower with a complete log can win.
        context.sleep(Duration.ofMillis(1500), Duration.ofMillis(2500));
        cluster.awaitWritable(healthy, LIMIT);
        cluster.heal();
        if (victim == Victim.FOLLOWER) {
            // A follower that raised its term during the fault deposes the leader only now.
            cluster.awaitWritable(LIMIT);
            if (!before.isCurrent(cluster, LIMIT)) {
                context.print("the leader changed for another reason: " + before.requireOtherCause(healthy));
            }
        }
    }

    private void impair(Cluster cluster, ServerProcess target, List<ServerProcess> others) throws IOException {
        if (kind == Kind.FROZEN) {
            target.pause();
            return;
        }
        for (ServerProcess other : others) {
            cluster.blockConnections(kind == Kind.INBOUND ? other : target, kind == Kind.INBOUND ? target : other);
        }
    }

    private static List<ServerProcess> without(Cluster cluster, ServerProcess excluded) {
        return cluster.servers().stream().filter(server -> server != excluded).toList();
    }
}

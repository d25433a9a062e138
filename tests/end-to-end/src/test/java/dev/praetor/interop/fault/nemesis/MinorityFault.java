package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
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
    public boolean appliesTo(Layout layout) {
        return layout.servers() >= 3 && (kind == Kind.FROZEN || layout.network());
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        Tenure before = Tenure.begin(cluster, LIMIT);
        List<ServerProcess> followers = cluster.without(before.leader());
        ServerProcess target = victim == Victim.LEADER
                ? before.leader()
                : followers.get(context.random().nextInt(followers.size()));
        List<ServerProcess> healthy = cluster.without(target);
        context.print(
                name() + ": " + target.name() + ", led by " + before.leader().name() + " in term " + before.term());
        long dropped = cluster.droppedPackets();
        impair(cluster, target, healthy);
        // Write nothing for a few election timeouts, because only a follower with a complete log can win.
        context.sleep(Duration.ofMillis(1500), Duration.ofMillis(2500));
        cluster.awaitWritable(healthy, LIMIT);
        Effect effect = kind == Kind.FROZEN ? Pause.frozen(List.of(target)) : blocked(cluster, target, dropped);
        cluster.heal();
        if (victim == Victim.FOLLOWER) {
            // A follower that raised its term during the fault deposes the leader only now.
            cluster.awaitWritable(LIMIT);
            if (!before.isCurrent(cluster, LIMIT)) {
                context.print("the leader changed for another reason: " + before.requireOtherCause(healthy));
            }
        }
        return effect;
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

    /** An idle follower may have nothing to send, so this gives it a request to forward. */
    private static Effect blocked(Cluster cluster, ServerProcess target, long dropped) {
        return Effect.await(
                () -> {
                    if (cluster.droppedPackets() > dropped) {
                        return true;
                    }
                    try (HttpConnection connection = cluster.connect(target, Duration.ofMillis(200))) {
                        connection.get("/v1/kv/fault-probe");
                    } catch (IOException timeout) {
                        // Expected while the connection to the leader is blocked.
                    }
                    return false;
                },
                "packets were dropped");
    }
}

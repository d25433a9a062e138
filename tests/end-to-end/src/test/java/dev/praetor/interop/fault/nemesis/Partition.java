package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Temporarily partitions the network between the servers. */
record Partition(Shape shape) implements Nemesis {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The topology of a partition. */
    enum Shape {
        /** The leader is isolated in both directions. */
        LEADER_ALONE(3),
        /** A follower is isolated in both directions. */
        FOLLOWER_ALONE(2),
        /** The servers are split randomly into a majority and a minority. */
        HALVES(3),
        /** The leader can send but not receive, so its heartbeats continue but nothing is acknowledged. */
        LEADER_DEAF(3),
        /** The leader can receive but not send, so the followers elect a new leader. */
        LEADER_MUTE(3),
        /** Two groups cannot reach each other, but both can reach one bridge server. */
        BRIDGE(3),
        /** Like {@code LEADER_ALONE}, but repeatedly cut and healed. */
        FLAPPING(2);

        private final int minServers;

        Shape(int minServers) {
            this.minServers = minServers;
        }
    }

    @Override
    public String name() {
        return "partition " + shape.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.network() && layout.servers() >= shape.minServers;
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess leader = Tenure.awaitLeader(cluster);
        long dropped = cluster.droppedPackets();
        if (shape == Shape.FLAPPING) {
            flap(cluster, leader, context);
            return new Effect(cluster.droppedPackets() > dropped, "packets were dropped");
        }
        cut(cluster, leader, context);
        context.sleep(Duration.ofSeconds(1), Duration.ofSeconds(8));
        Effect effect = Effect.await(() -> cluster.droppedPackets() > dropped, "packets were dropped");
        if (shape == Shape.LEADER_ALONE || shape == Shape.LEADER_DEAF || shape == Shape.LEADER_MUTE) {
            cluster.awaitWritable(cluster.without(leader), LIMIT);
            effect = effect.and(
                    new Effect(Tenure.awaitLeader(cluster) != leader, "another server replaced " + leader.name()));
        }
        cluster.heal();
        return effect;
    }

    private void flap(Cluster cluster, ServerProcess firstLeader, FaultContext context) throws IOException {
        for (int round = 0; round < 6; round++) {
            cut(cluster, cluster.leader().orElse(firstLeader), context);
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(1400));
            cluster.heal();
            context.sleep(Duration.ofMillis(50), Duration.ofMillis(600));
        }
    }

    private void cut(Cluster cluster, ServerProcess leader, FaultContext context) throws IOException {
        List<ServerProcess> shuffled = new ArrayList<>(cluster.servers());
        Collections.shuffle(shuffled, new Random(context.random().nextLong()));
        List<ServerProcess> others =
                shuffled.stream().filter(server -> server != leader).toList();
        switch (shape) {
            case LEADER_ALONE, FLAPPING -> split(cluster, context, List.of(leader), others);
            case FOLLOWER_ALONE ->
                split(cluster, context, List.of(others.getFirst()), cluster.without(others.getFirst()));
            case HALVES -> {
                int minority = (shuffled.size() - 1) / 2;
                split(cluster, context, shuffled.subList(0, minority), shuffled.subList(minority, shuffled.size()));
            }
            case LEADER_DEAF -> oneWay(cluster, context, others, List.of(leader));
            case LEADER_MUTE -> oneWay(cluster, context, List.of(leader), others);
            case BRIDGE -> {
                int half = (shuffled.size() - 1) / 2;
                context.print("bridge over " + shuffled.getLast().name());
                split(cluster, context, shuffled.subList(0, half), shuffled.subList(half, shuffled.size() - 1));
            }
        }
    }

    private static void split(
            Cluster cluster, FaultContext context, List<ServerProcess> some, List<ServerProcess> others)
            throws IOException {
        oneWay(cluster, context, some, others);
        oneWay(cluster, context, others, some);
    }

    private static void oneWay(Cluster cluster, FaultContext context, List<ServerProcess> from, List<ServerProcess> to)
            throws IOException {
        context.print("cut " + names(from) + " -> " + names(to));
        for (ServerProcess sender : from) {
            for (ServerProcess receiver : to) {
                cluster.cut(sender, receiver);
            }
        }
    }

    private static List<String> names(List<ServerProcess> servers) {
        return servers.stream().map(ServerProcess::name).toList();
    }
}

package dev.praetor.interop.fault.nemesis;

import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.DiskAndClock;
import dev.praetor.interop.fault.cluster.HttpConnection;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/**
 * The failure of the server that an agent is using. Unlike the other faults, it also affects the server's traffic
 * with client agents and other datacenters, and it lasts until their clients have made progress without the server.
 */
public final class Outage implements Nemesis {

    /** Outlasts a session with a 10 s TTL, which ends after twice that, and the failure detection of client agents. */
    private static final Duration SILENCE = Duration.ofSeconds(25);

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Much more than probes and heartbeats send. */
    private static final int BUSY_BYTES = 10_000;

    private enum Kind {
        /** SIGTERM. */
        STOP,
        KILL,
        FREEZE,
        /** All packets to and from the server are dropped. */
        BLACK_HOLE,
        /** The server can send packets, but not receive them. */
        DEAF,
        /** The server can receive packets, but not send them. */
        MUTE,
        /** No agent can connect to the server port. The server's own connections and gossip work. */
        INBOUND,
        /** The server cannot connect to the other servers' ports. */
        OUTBOUND,
        /** The server's LAN gossip is dropped. Raft and RPCs work. */
        BLOCKED_GOSSIP,
        /** The server's RPC and Raft connections are reset repeatedly. */
        RESETS,
        HUNG_DISK,
        FAILING_DISK,
        FULL_DISK
    }

    /** The agent whose server fails. */
    private enum User {
        WITH_GOSSIP,
        WITHOUT_GOSSIP,
        FEDERATED
    }

    private record Case(Victim role, Kind kind, User user) {
        String name() {
            String fault = (kind + " " + user).toLowerCase(Locale.ROOT).replace('_', ' ');
            return "outage " + role.label() + " " + fault;
        }
    }

    /**
     * The agents that use the servers.
     *
     * @param otherSites the servers of other datacenters, starting with a federated one
     * @param awaitProgress returns when all their clients have finished new requests
     * @param beforeOutage receives the server that is about to fail
     * @param duringOutage runs while that server is still down
     */
    public record Agents(
            ServerProcess withGossip,
            ServerProcess withoutGossip,
            List<ServerProcess> otherSites,
            Runnable awaitProgress,
            Consumer<ServerProcess> beforeOutage,
            Runnable duringOutage) {}

    private final Case chosen;
    private final Agents agents;

    /** @param name one of {@link #names} */
    public Outage(String name, Agents agents) {
        this.chosen = cases().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("unknown fault \"" + name + "\"; the faults are " + names()));
        this.agents = agents;
    }

    public static List<String> names() {
        return cases().stream().map(Case::name).toList();
    }

    private static List<Case> cases() {
        List<Case> all = new ArrayList<>();
        for (Victim role : List.of(Victim.LEADER, Victim.FOLLOWER)) {
            for (Kind kind : Kind.values()) {
                all.add(new Case(role, kind, User.WITH_GOSSIP));
                all.add(new Case(role, kind, User.WITHOUT_GOSSIP));
            }
            for (Kind kind : List.of(Kind.KILL, Kind.FREEZE, Kind.BLACK_HOLE, Kind.HUNG_DISK)) {
                all.add(new Case(role, kind, User.FEDERATED));
            }
        }
        return all;
    }

    @Override
    public String name() {
        return chosen.name();
    }

    @Override
    public boolean appliesTo(Layout layout) {
        return layout.servers() >= 3 && layout.network() && layout.faultyDisks();
    }

    @Override
    public Effect inject(Cluster cluster, FaultContext context) throws IOException {
        ServerProcess server = Awaitility.await("a " + chosen.role().label() + " that the agent uses")
                .atMost(LIMIT)
                .pollInSameThread()
                .until(() -> target(cluster), Optional::isPresent)
                .orElseThrow();
        agents.beforeOutage().accept(server);
        context.print(name() + ": " + server.name());
        Effect effect = switch (chosen.kind()) {
            case STOP -> {
                int logged = server.log().length();
                server.terminate();
                String line = chosen.role() == Victim.LEADER
                        ? "transferring leadership before stopping"
                        : "signal=terminated";
                yield new Effect(server.log().substring(logged).contains(line), server.name() + " logged: " + line);
            }
            case KILL -> Kill.together(List.of(server), context);
            case FREEZE -> {
                server.pause();
                context.sleep(SILENCE);
                yield Pause.frozen(List.of(server));
            }
            case BLACK_HOLE, DEAF, MUTE, INBOUND, OUTBOUND -> dropPackets(cluster, server, context);
            case BLOCKED_GOSSIP -> blockGossip(cluster, server, context);
            case RESETS -> resetConnections(server, context);
            case HUNG_DISK, FAILING_DISK, FULL_DISK -> breakDisk(server, context);
        };
        agents.awaitProgress().run();
        agents.duringOutage().run();
        context.print("the outage ends");
        cluster.heal();
        return effect;
    }

    /** Returns the agent's server if it has the wanted role. Otherwise moves the leadership. */
    private Optional<ServerProcess> target(Cluster cluster) throws IOException {
        ServerProcess user = switch (chosen.user()) {
            case WITH_GOSSIP -> agents.withGossip();
            case WITHOUT_GOSSIP -> agents.withoutGossip();
            case FEDERATED -> agents.otherSites().getFirst();
        };
        ServerProcess used = serverOf(user, cluster);
        ServerProcess leader = Tenure.awaitLeader(cluster);
        if ((used == leader) == (chosen.role() == Victim.LEADER)) {
            return Optional.of(used);
        }
        ServerProcess successor = used == leader ? cluster.without(leader).getFirst() : used;
        try (HttpConnection connection = cluster.connect(leader, LIMIT)) {
            connection.post("/v1/operator/raft/transfer-leader?id=" + successor.nodeId(), "");
        }
        agents.awaitProgress().run();
        return Optional.empty();
    }

    private static ServerProcess serverOf(ServerProcess agent, Cluster cluster) throws IOException {
        Map<ServerProcess, Long> before = sent(agent, cluster, Map.of());
        Map<ServerProcess, Long> growth = Awaitility.await("requests of " + agent.name())
                .atMost(LIMIT)
                .until(
                        () -> sent(agent, cluster, before),
                        bytes -> bytes.values().stream().anyMatch(count -> count > BUSY_BYTES));
        return cluster.servers().stream()
                .max(Comparator.comparing(server -> growth.getOrDefault(server, 0L)))
                .orElseThrow();
    }

    private static Map<ServerProcess, Long> sent(ServerProcess agent, Cluster cluster, Map<ServerProcess, Long> since)
            throws IOException {
        Map<ServerProcess, Long> bytes = new HashMap<>();
        for (ServerProcess server : cluster.servers()) {
            bytes.put(server, agent.bytesSentTo(server) - since.getOrDefault(server, 0L));
        }
        return bytes;
    }

    private Effect dropPackets(Cluster cluster, ServerProcess server, FaultContext context) throws IOException {
        long dropped = cluster.droppedPackets();
        List<ServerProcess> others = new ArrayList<>(cluster.without(server));
        others.addAll(List.of(agents.withGossip(), agents.withoutGossip()));
        others.addAll(agents.otherSites());
        for (ServerProcess other : others) {
            switch (chosen.kind()) {
                case DEAF -> cluster.cut(other, server);
                case MUTE -> cluster.cut(server, other);
                case INBOUND -> cluster.blockConnections(other, server);
                case OUTBOUND -> cluster.blockConnections(server, other);
                default -> {
                    cluster.cut(other, server);
                    cluster.cut(server, other);
                }
            }
        }
        context.sleep(SILENCE);
        return Effect.await(() -> cluster.droppedPackets() > dropped, "packets were dropped");
    }

    /** Lasts until the server considers the healthy agent failed, and a leader has had time to act on that. */
    private Effect blockGossip(Cluster cluster, ServerProcess server, FaultContext context) throws IOException {
        int logged = server.log().length();
        cluster.blockGossip(server, agents.withGossip());
        for (ServerProcess other : cluster.without(server)) {
            cluster.blockGossip(server, other);
        }
        String verdict = "Marking " + agents.withGossip().name() + " as failed";
        Awaitility.await(server.name() + " logs: " + verdict)
                .atMost(LIMIT)
                .until(() -> server.log().substring(logged).contains(verdict));
        context.sleep(SILENCE);
        return Effect.await(() -> Tenure.awaitLeader(cluster) != server, "another server leads");
    }

    private static Effect resetConnections(ServerProcess server, FaultContext context) throws IOException {
        long total = 0;
        for (int round = 0; round < 12; round++) {
            total += server.resetIncomingConnections() + server.resetConnections();
            context.sleep(Duration.ofMillis(100), Duration.ofMillis(1000));
        }
        return new Effect(total > 0, "connections were reset");
    }

    private Effect breakDisk(ServerProcess server, FaultContext context) throws IOException {
        DiskAndClock disk = server.faults().orElseThrow();
        long hits = disk.hits();
        if (chosen.kind() == Kind.HUNG_DISK) {
            int logged = server.log().length();
            disk.hangSyncs();
            context.sleep(SILENCE);
            return Effect.await(
                    () -> server.log().substring(logged).contains("the disk has stalled"),
                    server.name() + " reported a stalled disk");
        }
        if (chosen.kind() == Kind.FULL_DISK) {
            disk.fill();
        } else {
            disk.failSyncs();
        }
        int status = server.awaitExit();
        return new Effect(disk.hits() > hits && status != 0, "an I/O error stopped " + server.name());
    }
}

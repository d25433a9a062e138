package dev.praetor.server.wan;

import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.protocol.Router;
import dev.praetor.rpc.select.Probe;
import dev.praetor.rpc.select.ServerHealth;
import dev.praetor.server.members.GossipServers;
import dev.praetor.server.members.ServerMember;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Another datacenter's servers, with their selector and router. Thread-safe. */
final class RemoteDatacenter {
    final ServerHealth health;
    final Router router;
    private final Map<String, ServerMember> members = new ConcurrentHashMap<>();

    RemoteDatacenter(Probe probe, ServerHealth.Context context, Function<ServerHealth, Router> routing) {
        health = new ServerHealth(
                new GossipServers(this::candidates, members::size, _ -> false, context.random(), () -> {}),
                probe,
                context);
        router = routing.apply(health);
    }

    /** If all servers have failed, gossip may be wrong, or may be slow to notice that the link is back. */
    private List<ServerMember> candidates() {
        List<ServerMember> alive = members.values().stream()
                .filter(server -> server.status() == MemberStatus.ALIVE)
                .toList();
        return alive.isEmpty() ? List.copyOf(members.values()) : alive;
    }

    /** Applies a change in the WAN pool, and returns whether any server remains. */
    boolean update(MemberEvent.Kind kind, ServerMember server) {
        switch (kind) {
            case JOINED, UPDATED -> {
                members.put(server.name(), server);
                health.heard();
            }
            case FAILED -> members.replace(server.name(), server);
            case LEFT, REAPED -> members.remove(server.name());
        }
        return !members.isEmpty();
    }
}

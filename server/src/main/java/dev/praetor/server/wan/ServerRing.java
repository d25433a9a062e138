package dev.praetor.server.wan;

import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.ServerMember;
import java.util.ArrayList;
import java.util.List;

/** One datacenter's servers in order of preference. Guarded by the lock of {@link Datacenters}. */
final class ServerRing {

    private final List<ServerMember> order = new ArrayList<>();
    private boolean unresponsive;

    /** Adds or updates a server and marks the datacenter as reachable again. A new server goes last. */
    void put(ServerMember server) {
        unresponsive = false;
        for (int position = 0; position < order.size(); position++) {
            if (order.get(position).name().equals(server.name())) {
                order.set(position, server);
                return;
            }
        }
        order.add(server);
    }

    void remove(String name) {
        order.removeIf(server -> server.name().equals(name));
    }

    /** Moves a failed server to the end. It is kept because gossip may be wrong. */
    void failed(String name) {
        for (int position = 0; position < order.size(); position++) {
            if (order.get(position).name().equals(name)) {
                order.addLast(order.remove(position));
                return;
            }
        }
    }

    /** Moves a server to the end after a failed RPC, if it is still first. */
    void failed(ServerAddress server) {
        if (!order.isEmpty() && order.getFirst().rpcAddress().equals(server)) {
            order.addLast(order.removeFirst());
        }
    }

    /** Moves a server that responded to the front. */
    void prefer(ServerAddress server) {
        unresponsive = false;
        for (int position = 0; position < order.size(); position++) {
            if (order.get(position).rpcAddress().equals(server)) {
                order.addFirst(order.remove(position));
                return;
            }
        }
    }

    /** Records that no server responded. */
    void markUnresponsive() {
        unresponsive = true;
    }

    boolean isUnresponsive() {
        return unresponsive;
    }

    boolean isEmpty() {
        return order.isEmpty();
    }

    ServerAddress first() {
        return order.getFirst().rpcAddress();
    }

    List<ServerAddress> all() {
        return order.stream().map(ServerMember::rpcAddress).toList();
    }
}

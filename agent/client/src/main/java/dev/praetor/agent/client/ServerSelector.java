package dev.praetor.agent.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the server that a client agent sends RPCs to (wire-rpc.md 4.1). It uses one server until an RPC fails, then
 * moves to the next. The order is random to spread clients across servers, and {@link #prefer} changes it periodically.
 * Thread-safe.
 */
public final class ServerSelector implements ServerChoice {

    private static final Logger LOG = LoggerFactory.getLogger("agent.client");
    private static final Logger MANAGER = LoggerFactory.getLogger("agent.router.manager");

    private final LanServers servers;
    private final IntSupplier members;
    private final PlaintextRpcHint plaintextHint;
    private final Random random;
    private final Runnable onFailure;

    /** Node IDs, with the current server first. Updated on every access. */
    @GuardedBy("this")
    private final List<String> order = new ArrayList<>();

    /** The servers that the order skips. Any error moves to the next server, which must not be a frozen one. */
    @GuardedBy("this")
    private final Set<String> avoided = new HashSet<>();

    /**
     * @param members the number of agents in the datacenter
     * @param isPlaintext whether connections to a server are plaintext
     * @param onFailure called for each attempt that finds no server, no response or no leader
     */
    public ServerSelector(
            LanServers servers,
            IntSupplier members,
            Predicate<ServerAddress> isPlaintext,
            Random random,
            Runnable onFailure) {
        this.servers = servers;
        this.members = members;
        this.plaintextHint = new PlaintextRpcHint(isPlaintext);
        this.random = random;
        this.onFailure = onFailure;
    }

    @Override
    public ServerAddress server() {
        ServerAddress current = current();
        if (current != null) {
            return current;
        }
        onFailure.run();
        MANAGER.warn("No servers available");
        throw new RpcException("No known Consul servers");
    }

    @Override
    public synchronized @Nullable ServerAddress current() {
        Map<String, ServerAddress> alive = ordered();
        for (String id : order) {
            if (!avoided.contains(id)) {
                return alive.get(id);
            }
        }
        return order.isEmpty() ? null : alive.get(order.getFirst());
    }

    @Override
    public int members() {
        return members.getAsInt();
    }

    /** Returns the live servers and updates the order to match them. */
    @GuardedBy("this")
    private Map<String, ServerAddress> ordered() {
        Map<String, ServerAddress> alive = alive();
        order.retainAll(alive.keySet());
        avoided.retainAll(order);
        for (String id : alive.keySet()) {
            if (!order.contains(id)) {
                order.add(random.nextInt(order.size() + 1), id);
            }
        }
        return alive;
    }

    @Override
    public List<ServerAddress> shuffled() {
        List<ServerAddress> all = new ArrayList<>(alive().values());
        Collections.shuffle(all, random);
        return all;
    }

    @Override
    public List<ServerAddress> alternatives() {
        return shuffled();
    }

    @Override
    public synchronized void prefer(ServerAddress server) {
        ordered().forEach((id, address) -> {
            if (address.equals(server)) {
                order.remove(id);
                order.addFirst(id);
                avoided.remove(id);
            }
        });
    }

    @Override
    public synchronized void avoid(ServerAddress server) {
        ordered().forEach((id, address) -> {
            if (address.equals(server)) {
                avoided.add(id);
            }
        });
    }

    /** Does nothing: regular RPCs detect when a server recovers. */
    @Override
    public void noneResponded() {}

    @Override
    public void unavailable() {
        synchronized (this) {
            // The remaining server fails too, so the avoided ones may be the better choice by now.
            if (avoided.size() >= order.size() - 1) {
                avoided.clear();
            }
        }
        onFailure.run();
    }

    @Override
    public void failed(ServerAddress server, String method, String reason) {
        ServerChoice.super.failed(server, method, reason);
        String remedy = plaintextHint.remedy(server, reason);
        if (!remedy.isEmpty()) {
            LOG.atError().addKeyValue("server", server.hostAndPort()).log(remedy);
        }
        moveToEnd(server);
    }

    /** Moves the server to the end of the order if it is the current one. */
    private synchronized void moveToEnd(ServerAddress server) {
        if (server.equals(current())) {
            Map<String, ServerAddress> alive = ordered();
            order.sort(Comparator.comparing(id -> server.equals(alive.get(id))));
        }
    }

    private Map<String, ServerAddress> alive() {
        Map<String, ServerAddress> alive = new TreeMap<>();
        for (ServerMember server : servers.alive()) {
            alive.put(server.id(), server.rpcAddress());
        }
        return alive;
    }
}

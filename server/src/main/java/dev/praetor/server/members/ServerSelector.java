package dev.praetor.server.members;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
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
    private final PlaintextRpcHint plaintextHint;
    private final Random random;
    private final Runnable onFailure;

    /** Node IDs, with the current server first. Updated on every access. */
    @GuardedBy("this")
    private final List<String> order = new ArrayList<>();

    /**
     * @param isPlaintext whether connections to a server are plaintext
     * @param onFailure called for each attempt that finds no server, no response or no leader
     */
    public ServerSelector(LanServers servers, Predicate<ServerAddress> isPlaintext, Random random, Runnable onFailure) {
        this.servers = servers;
        this.plaintextHint = new PlaintextRpcHint(isPlaintext);
        this.random = random;
        this.onFailure = onFailure;
    }

    @Override
    public synchronized ServerAddress server() {
        Map<String, ServerAddress> alive = ordered();
        for (String id : order) {
            ServerAddress first = alive.get(id);
            if (first != null) {
                return first;
            }
        }
        onFailure.run();
        MANAGER.warn("No servers available");
        throw new RpcException("No known Consul servers");
    }

    /** Returns the live servers and updates the order to match them. */
    @GuardedBy("this")
    private Map<String, ServerAddress> ordered() {
        Map<String, ServerAddress> alive = alive();
        order.retainAll(alive.keySet());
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
            }
        });
    }

    /** Does nothing: regular RPCs detect when a server recovers. */
    @Override
    public void noneResponded() {}

    @Override
    public void unavailable() {
        onFailure.run();
    }

    @Override
    public void failed(ServerAddress server, String method, String reason) {
        LOG.atError()
                .addKeyValue("method", method)
                .addKeyValue("server", server.hostAndPort())
                .addKeyValue("error", reason)
                .log("RPC failed to server");
        String remedy = plaintextHint.remedy(server, reason);
        if (!remedy.isEmpty()) {
            LOG.atError().addKeyValue("server", server.hostAndPort()).log(remedy);
        }
        moveToEnd(server);
    }

    /** Moves the server to the end of the order if it is the current one. */
    private synchronized void moveToEnd(ServerAddress server) {
        Map<String, ServerAddress> alive = ordered();
        if (!order.isEmpty() && server.equals(alive.get(order.getFirst()))) {
            order.addLast(order.removeFirst());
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

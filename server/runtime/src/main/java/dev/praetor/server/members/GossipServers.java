package dev.praetor.server.members;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.select.ServerChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A datacenter's servers according to gossip. The current one is chosen at random, and stays until {@link #prefer} replaces
 * it or gossip removes it. Thread-safe.
 */
public final class GossipServers implements ServerChoice {
    private static final Logger LOG = LoggerFactory.getLogger("agent.client");
    private static final Logger MANAGER = LoggerFactory.getLogger("agent.router.manager");

    private final Supplier<List<ServerMember>> servers;
    private final IntSupplier members;
    private final PlaintextRpcHint plaintextHint;
    private final RandomGenerator random;
    private final Runnable onFailure;

    @GuardedBy("this")
    private @Nullable ServerAddress current;

    /**
     * @param members the number of agents that use these servers
     * @param isPlaintext whether connections to a server are plaintext
     * @param onFailure called for each attempt that finds no server, no response or no leader
     */
    public GossipServers(
            Supplier<List<ServerMember>> servers,
            IntSupplier members,
            Predicate<ServerAddress> isPlaintext,
            RandomGenerator random,
            Runnable onFailure) {
        this.servers = servers;
        this.members = members;
        this.plaintextHint = new PlaintextRpcHint(isPlaintext);
        this.random = random;
        this.onFailure = onFailure;
    }

    @Override
    public ServerAddress server() {
        ServerAddress server = current();
        if (server != null) {
            return server;
        }
        onFailure.run();
        MANAGER.warn("No servers available");
        throw new RpcException("No known Consul servers");
    }

    @Override
    public synchronized @Nullable ServerAddress current() {
        if (!isKnown(current)) {
            current = shuffled().stream().findFirst().orElse(null);
        }
        return current;
    }

    private boolean isKnown(@Nullable ServerAddress address) {
        return servers.get().stream().anyMatch(server -> server.rpcAddress().equals(address));
    }

    @Override
    public int members() {
        return members.getAsInt();
    }

    @Override
    public List<ServerAddress> shuffled() {
        List<ServerMember> all = new ArrayList<>(servers.get());
        // The result must depend only on the random generator.
        all.sort(Comparator.comparing(ServerMember::id));
        Collections.shuffle(all, random);
        return all.stream().map(ServerMember::rpcAddress).toList();
    }

    @Override
    public List<ServerAddress> alternatives() {
        return shuffled();
    }

    @Override
    public synchronized void prefer(ServerAddress server) {
        if (isKnown(server)) {
            current = server;
        }
    }

    @Override
    public void failed(ServerAddress server, String method, String reason) {
        onFailure.run();
        String remedy = plaintextHint.remedy(server, reason);
        if (!remedy.isEmpty()) {
            LOG.atError().addKeyValue("server", server.hostAndPort()).log(remedy);
        }
    }
}

package dev.praetor.agent.join;

import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.base.go.GoAddress;
import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.model.join.GossipAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejoins the stored servers and fetches the gossip keys, at startup and whenever the agent loses contact with its
 * cluster. Owned by one thread.
 */
final class ClusterRejoin implements Routine {

    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_BACKOFF_FACTOR = 15;

    private final EnrolledAgent agent;
    private final MembershipFiles files;
    private final GossipPools gossip;
    private final BooleanSupplier connected;

    /** An agent that missed only part of a rotation can still gossip, so being connected is not enough. */
    private boolean keysVerified;

    /** The stored servers since the keys were last verified. Agents with retired keys may find only each other. */
    private final Set<MembershipFiles.Server> stored = new HashSet<>();

    private int attempts;

    ClusterRejoin(EnrolledAgent agent, MembershipFiles files, GossipPools gossip, BooleanSupplier connected) {
        this.agent = agent;
        this.files = files;
        this.gossip = gossip;
        this.connected = connected;
        stored.addAll(files.readServers());
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        Pool lan = gossip.pools().lan();
        boolean isConnected = connected.getAsBoolean();
        Consensus consensus = agent.consensus().get();
        keysVerified = isConnected
                && (keysVerified || (consensus != null && consensus.leadership().leading()));
        if (keysVerified) {
            gossip.completeJoin();
        }
        if (keysVerified || lan.self().status() != MemberStatus.ALIVE) {
            attempts = 0;
            stored.clear();
            return INTERVAL;
        }
        stored.addAll(files.readServers());
        if (!isConnected) {
            // Separate joins run concurrently, so a dead server delays none.
            stored.forEach(server -> join(server.gossip()));
        }
        List<String> before = lan.keys();
        List<GossipAccess> responses = new GossipAccessClient(agent, gossip)
                .fetch(new CredentialFiles(files.directory()).readCredentials(), stored, !isConnected || attempts > 0);
        GossipAccess source = choose(
                responses,
                connected.getAsBoolean(),
                consensus == null ? Long.MAX_VALUE : consensus.stats().lastLogIndex());
        if (source != null) {
            keysVerified = adopt(before, source) && source.leader();
            if (!connected.getAsBoolean() || !before.equals(lan.keys())) {
                join(source.address());
            }
        }
        attempts = Math.min(attempts + 1, MAX_BACKOFF_FACTOR);
        return INTERVAL.multipliedBy(attempts);
    }

    /**
     * Returns the server whose keys to use, or null. A server that missed a rotation must not spread its retired keys:
     * it has no quorum, and its log ends earlier.
     *
     * @param lastIndex the end of this server's log; the maximum on a client agent, which waits for a quorum
     */
    static @Nullable GossipAccess choose(List<GossipAccess> responses, boolean connected, long lastIndex) {
        return responses.stream()
                .filter(each ->
                        connected ? each.quorum() && each.leader() : each.quorum() || each.lastIndex() > lastIndex)
                .max(Comparator.comparing(GossipAccess::quorum)
                        .thenComparing(GossipAccess::leader)
                        .thenComparingLong(GossipAccess::lastIndex))
                .orElse(null);
    }

    /** Returns false if a keyring operation arrived during the request, which makes the response outdated. */
    private boolean adopt(List<String> before, GossipAccess source) throws IOException, InterruptedException {
        List<String> keys = Objects.requireNonNullElse(source.keys(), before);
        if (keys.equals(before)) {
            return true;
        }
        if (!gossip.pools().lan().replaceKeys(before, keys).await()) {
            return false;
        }
        Pool wan = gossip.pools().wan();
        if (wan != null) {
            wan.replaceKeys(wan.keys(), keys).await();
        }
        LOG.atInfo().addKeyValue("server", source.address()).log("received the current gossip keys");
        return true;
    }

    private void join(String address) {
        Pool lan = gossip.pools().lan();
        if (!address.equals(GoAddress.text(lan.self().address()))) {
            // The pool logs a failure, and the next round tries again.
            lan.join(List.of(address), true).whenDone(_ -> {});
        }
    }
}

package dev.praetor.migration.standby;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.members.LanServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds Consul's leader. Only a server that names itself counts: a follower may still take Praetor for its leader, and
 * would send a relayed request back. Thread-safe.
 *
 * <p>Stale reads are spread over all servers that respond, preferring those that follow the leader. Each client stays
 * with one server, because servers lag by different amounts, and taking turns would make its index go backward.
 */
final class ConsulLeader {
    private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String nodeName;
    private final LanServers servers;
    private final PeerClient client;
    private final Clock clock;

    @GuardedBy("this")
    private final Set<ServerAddress> polling = new HashSet<>();

    @GuardedBy("this")
    private @Nullable ServerAddress leader;

    /** The servers that respond. */
    @GuardedBy("this")
    private final Map<ServerAddress, Report> reachable = new HashMap<>();

    @GuardedBy("this")
    private long polledNanos;

    @GuardedBy("this")
    private int generation;

    @GuardedBy("this")
    private Predicate<String> admitted = _ -> true;

    /**
     * @param named the leader that a server knows, or an empty string
     * @param hadLeader whether it has known one since it last failed to respond
     */
    private record Report(String named, boolean hadLeader) {}

    ConsulLeader(String nodeName, LanServers servers, CallClient client, Clock clock) {
        this.nodeName = nodeName;
        this.servers = servers;
        this.client = new PeerClient(client);
        this.clock = clock;
        polledNanos = clock.nanoTime() - CONFIRM_INTERVAL.toNanos();
    }

    /** Returns the server for a request of this server's own agent. */
    ServerAddress serverFor(CallKind kind) {
        return serverFor(kind, null);
    }

    /**
     * @param origin null for this server's own agent
     * @throws TryAgainException if no suitable server is known yet
     */
    ServerAddress serverFor(CallKind kind, @Nullable CallOrigin origin) {
        poll();
        int caller = origin == null
                ? nodeName.hashCode()
                : Objects.hashCode(origin.address().getAddress());
        synchronized (this) {
            ServerAddress server = kind == CallKind.STALE_READ ? staleServer(caller) : leader;
            if (server == null) {
                throw new TryAgainException(
                        ErrorCode.NO_LEADER, LeaderHold.NO_LEADER + ": this standby has found no Consul leader");
            }
            return server;
        }
    }

    /** Uses rendezvous hashing, so that losing a server moves only its own callers. */
    @GuardedBy("this")
    private @Nullable ServerAddress staleServer(int caller) {
        String current = leader == null ? null : leader.hostAndPort();
        // A server that has never had a leader rejects even stale reads.
        return reachable.entrySet().stream()
                .max(Comparator.<Map.Entry<ServerAddress, Report>, Boolean>comparing(
                                server -> server.getValue().named().equals(current))
                        .thenComparing(server -> server.getValue().hadLeader())
                        .thenComparingLong(server -> score(caller, server.getKey())))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private static long score(int caller, ServerAddress server) {
        return new SplittableRandom(
                        ((long) caller << Integer.SIZE) + server.nodeName().hashCode())
                .nextLong();
    }

    synchronized void failed(ServerAddress server) {
        leader = server.equals(leader) ? null : leader;
        reachable.remove(server);
    }

    /** Uses only the servers with these IDs. The next request drops the others. */
    synchronized void restrictTo(Predicate<String> ids) {
        admitted = ids;
        polledNanos = clock.nanoTime() - CONFIRM_INTERVAL.toNanos();
    }

    /** Forgets the leader and the polls in flight, because it may have been fenced since. */
    synchronized void forget() {
        leader = null;
        generation++;
    }

    private void poll() {
        List<ServerAddress> targets = new ArrayList<>();
        int polledIn;
        synchronized (this) {
            if (clock.nanoTime() - polledNanos < (leader == null ? SEARCH_INTERVAL : CONFIRM_INTERVAL).toNanos()) {
                return;
            }
            polledNanos = clock.nanoTime();
            polledIn = generation;
            Predicate<String> usable = admitted;
            servers.alive().stream()
                    .filter(server -> !PraetorTag.isSet(server.member()) && usable.test(server.id()))
                    .forEach(server -> targets.add(server.rpcAddress()));
            reachable.keySet().retainAll(targets);
            leader = targets.contains(leader) ? leader : null;
            targets.removeAll(polling);
            polling.addAll(targets);
        }
        for (ServerAddress server : targets) {
            client.call(server, StatusMethods.LEADER, DCSpecificRequestCodec.ZERO, TIMEOUT)
                    .whenDone(outcome -> onResponse(server, polledIn, outcome));
        }
    }

    private synchronized void onResponse(ServerAddress server, int polledIn, Outcome<String> outcome) {
        polling.remove(server);
        if (!(outcome instanceof Outcome.Success<String>(String named))) {
            failed(server);
            return;
        }
        if (polledIn == generation && named.equals(server.hostAndPort())) {
            leader = server;
        } else if (server.equals(leader)) {
            leader = null;
        }
        Report before = reachable.get(server);
        reachable.put(server, new Report(named, !named.isEmpty() || (before != null && before.hadLeader())));
    }
}

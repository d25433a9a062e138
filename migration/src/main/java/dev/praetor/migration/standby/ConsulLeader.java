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
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.route.LeaderHold;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds Consul's leader. Only a server that names itself counts: a follower may still take Praetor for its leader, and
 * would send a relayed request back. Thread-safe.
 */
final class ConsulLeader {
    private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LanServers servers;
    private final PeerClient client;
    private final Clock clock;

    @GuardedBy("this")
    private final Set<ServerAddress> polling = new HashSet<>();

    @GuardedBy("this")
    private @Nullable ServerAddress leader;

    /** Serves stale reads: the last leader or, after that has failed, any server that responds. */
    @GuardedBy("this")
    private @Nullable ServerAddress reachable;

    @GuardedBy("this")
    private long polledNanos;

    @GuardedBy("this")
    private int generation;

    ConsulLeader(LanServers servers, CallClient client, Clock clock) {
        this.servers = servers;
        this.client = new PeerClient(client);
        this.clock = clock;
        polledNanos = clock.nanoTime() - CONFIRM_INTERVAL.toNanos();
    }

    /** @throws TryAgainException if no suitable server is known yet */
    ServerAddress serverFor(CallKind kind) {
        poll();
        synchronized (this) {
            ServerAddress server = kind == CallKind.STALE_READ ? reachable : leader;
            if (server == null) {
                throw new TryAgainException(
                        ErrorCode.NO_LEADER, LeaderHold.NO_LEADER + ": this standby has found no Consul leader");
            }
            return server;
        }
    }

    synchronized void failed(ServerAddress server) {
        leader = server.equals(leader) ? null : leader;
        reachable = server.equals(reachable) ? null : reachable;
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
            servers.alive().stream()
                    .filter(server -> !PraetorTag.isSet(server.member()))
                    .forEach(server -> targets.add(server.rpcAddress()));
            if (reachable != null && !targets.contains(reachable)) {
                failed(reachable);
            }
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
        } else if (polledIn == generation && named.equals(server.hostAndPort())) {
            leader = server;
            reachable = server;
        } else if (server.equals(leader)) {
            leader = null;
        } else if (reachable == null) {
            reachable = server;
        }
    }
}

package dev.praetor.server.route;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.Leadership;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.SentCall;
import dev.praetor.rpc.select.WaitingCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The calls that a follower has forwarded to the leader. When another server becomes the leader, those that may be
 * repeated move to it. The others stay while the former leader responds to pings, because only it knows their outcome.
 * Nothing moves during an election, because the same server may win it.
 *
 * <p>Thread-safe. The lock is not held while calling other code.
 */
public final class LeaderCalls implements Destination {

    /** How long a former leader may be silent before the calls that wait for it fail. */
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

    private final RemoteLeader leader;
    private final PeerClient peers;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final Map<ServerAddress, WaitingCalls> waiting = new HashMap<>();

    @GuardedBy("this")
    private String leaderId = "";

    /** @param executor runs the calls that move */
    public LeaderCalls(RemoteLeader leader, PeerClient peers, Timers timers, Executor executor) {
        this.leader = leader;
        this.peers = peers;
        this.timers = timers;
        this.executor = executor;
    }

    @Override
    public ServerAddress server() {
        return leader.server();
    }

    @Override
    public <T> Reply<T> track(ServerAddress server, SentCall<T> call) {
        WaitingCalls calls = callsTo(server);
        Reply<T> reply = calls.add(call, 0, _ -> {});
        // The leader may have changed since the call was sent.
        if (isReplaced(server)) {
            leave(server, calls);
        }
        return reply;
    }

    private synchronized WaitingCalls callsTo(ServerAddress server) {
        return waiting.computeIfAbsent(server, _ -> new WaitingCalls(executor));
    }

    private boolean isReplaced(ServerAddress server) {
        String id = leader.consensus().leadership().leaderId();
        return !id.isEmpty() && !server.equals(leader.servers().server(id));
    }

    /** Called when leadership changes. */
    public void leadership(Leadership leadership) {
        Map<ServerAddress, WaitingCalls> all;
        synchronized (this) {
            if (leadership.leaderId().isEmpty() || leadership.leaderId().equals(leaderId)) {
                return;
            }
            leaderId = leadership.leaderId();
            all = Map.copyOf(waiting);
        }
        all.forEach((server, calls) -> {
            if (isReplaced(server)) {
                leave(server, calls);
            }
        });
    }

    private void leave(ServerAddress server, WaitingCalls calls) {
        synchronized (this) {
            waiting.remove(server, calls);
        }
        calls.move();
        failOnceSilent(server, calls);
    }

    private void failOnceSilent(ServerAddress server, WaitingCalls calls) {
        if (calls.isEmpty()) {
            return;
        }
        peers.call(server, StatusMethods.PING, Nothing.INSTANCE, PING_TIMEOUT).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<Nothing>) {
                timers.schedule(PING_TIMEOUT, () -> failOnceSilent(server, calls));
            } else {
                calls.failUnrepeatable(WaitingCalls.outcomeUnknown("the former leader", server));
            }
        });
    }
}

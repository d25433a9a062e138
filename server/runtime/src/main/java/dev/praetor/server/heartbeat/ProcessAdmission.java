package dev.praetor.server.heartbeat;

import dev.praetor.base.memory.BoundedCache;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.heartbeat.HeartbeatResponse;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import dev.praetor.model.heartbeat.RivalQuery;
import dev.praetor.protocol.HeartbeatMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Lets only one process send an agent's heartbeats. It tells a restarted agent from a clone, as the package description
 * explains. Thread-safe.
 */
final class ProcessAdmission {

    /** An evicted clone is simply checked again. */
    private static final int MAX_CLONES = 1024;

    /** The size of an entry with the longest name and secret. */
    private static final int CLONE_BYTES = 4 * AgentRules.MAX_LENGTH + 256;

    private record Clone(String name, String processSecret) {
        @Override
        public String toString() {
            return "Clone[" + name + "]";
        }
    }

    private record Rejection(long rowIndex, long at) {}

    private final ServerContext context;
    private final HeartbeatReceiver receiver;
    private final HeartbeatReporter reporter;
    private final LanServers servers;
    private final PeerCalls peers;
    private final Supplier<HeartbeatTimings> timings;
    private final BoundedCache<Clone, Rejection> clones =
            new BoundedCache<>(MAX_CLONES, (long) MAX_CLONES * CLONE_BYTES);

    ProcessAdmission(
            ServerContext context,
            HeartbeatReceiver receiver,
            HeartbeatReporter reporter,
            LanServers servers,
            PeerCalls peers,
            Supplier<HeartbeatTimings> timings) {
        this.context = context;
        this.receiver = receiver;
        this.reporter = reporter;
        this.servers = servers;
        this.peers = peers;
        this.timings = timings;
    }

    /**
     * Counts an authorized heartbeat.
     *
     * @throws RpcException if it comes from a known clone
     */
    Reply<HeartbeatResponse> receive(HeartbeatRequest request) {
        if (isAdmitted(request)) {
            return reporter.withReceiver(() -> receiver.receive(request));
        }
        Clone clone = new Clone(request.agent().name(), request.processSecret());
        if (isRejected(clone, request)) {
            throw conflict(request);
        }
        HeartbeatResponse pending = reporter.withReceiver(() -> receiver.receivePending(request));
        if (request.cursor().epoch() != pending.cursor().epoch()) {
            // An agent gives up on its first call to a server before the check would end.
            return Reply.of(pending);
        }
        return hasRival(request).then(found -> {
            if (found) {
                clones.put(
                        clone, new Rejection(rowIndex(request), context.clock().nanoTime()), CLONE_BYTES);
                throw conflict(request);
            }
            return reporter.withReceiver(() -> receiver.receive(request));
        });
    }

    /** A process that only moves here needs no check, unless its node may have failed and gone to another process. */
    private boolean isAdmitted(HeartbeatRequest request) {
        return switch (receiver.holder(request.agent(), request.processSecret())) {
            case THIS_PROCESS -> true;
            case ANOTHER_PROCESS -> false;
            case NONE -> request.admittedIndex() != 0 && request.admittedIndex() >= rowIndex(request);
        };
    }

    /** Checking a clone at each attempt would let it in as soon as the holder needs a few seconds to change servers. */
    private boolean isRejected(Clone clone, HeartbeatRequest request) {
        Rejection rejection = clones.get(clone);
        return rejection != null
                && rejection.rowIndex() == rowIndex(request)
                && (context.members().isAlive(request.agent())
                        || context.clock().nanoTime() - rejection.at()
                                < timings.get().expiry().toNanos());
    }

    private long rowIndex(HeartbeatRequest request) {
        return HeartbeatAgent.indexOf(context.members().row(request.agent().name()));
    }

    /** A server that does not respond counts as having no rival. Otherwise it would block every start. */
    private Reply<Boolean> hasRival(HeartbeatRequest request) {
        RivalQuery query = new RivalQuery(request.agent(), request.processSecret());
        List<Reply<Boolean>> replies = new ArrayList<>(List.of(receiver.findRival(query)));
        for (ServerMember server : servers.alive()) {
            if (!server.id().equals(context.settings().nodeId())) {
                replies.add(peers.call(
                        server.id(),
                        HeartbeatMethods.FIND_RIVAL,
                        query,
                        timings.get().interval()));
            }
        }
        PendingReply<Boolean> found = new PendingReply<>();
        context.timers().schedule(timings.get().interval(), () -> found.succeed(false));
        AtomicInteger remaining = new AtomicInteger(replies.size());
        for (Reply<Boolean> reply : replies) {
            reply.whenDone(outcome -> {
                boolean isRival = outcome instanceof Outcome.Success<Boolean>(Boolean value) && value;
                if (isRival || remaining.decrementAndGet() == 0) {
                    found.succeed(isRival);
                }
            });
        }
        return found;
    }

    private static RpcException conflict(HeartbeatRequest request) {
        return new RpcException("Node name conflicts with another node at "
                + request.agent().address()
                + ", which also has this agent's node ID. On a cloned machine, delete the node-id file in its"
                + " data directory, and set its own node_name. If it was set up with a join token, join it"
                + " again with -node instead of setting node_name");
    }
}

package dev.praetor.migration.standby;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.http2.GrpcRelay;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.Dialer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each gRPC call on the server port to the cluster that has the current state. When the other cluster takes over,
 * the calls in progress end, and their clients subscribe again on the same connection. Thread-safe.
 */
final class SwitchedStreams {
    private static final Logger LOG = LoggerFactory.getLogger("agent.server.migration");

    /**
     * After this code, a Consul agent keeps both its server and its last result. After {@code UNAVAILABLE}, it would
     * move to another server, possibly a sealed one. After {@code ABORTED}, it would briefly report no instances.
     */
    static final Status SWITCHED =
            new Status(Code.CANCELLED, "the migration has moved the state to other servers; try again");

    private final RequestSwitch requests;
    private final ConsulLeader leader;

    /** Whether each call in progress is relayed. */
    private final Map<Responder, Boolean> running = new ConcurrentHashMap<>();

    private record Target(boolean relayed, Method method) {}

    SwitchedStreams(RequestSwitch requests, ConsulLeader leader) {
        this.requests = requests;
        this.leader = leader;
    }

    /** Returns methods that relay every call while Consul has the state, including those that {@code local} lacks. */
    Methods over(Methods local, Dialer dialer) {
        GrpcRelay relay = new GrpcRelay(dialer, leader::failed);
        return local.intercept((name, method) -> (request, responder) -> {
            CallKind kind = CallKind.ofGrpc(name, request.metadata());
            // The port has charged the request to its own memory limit.
            Reply<Target> routed = requests.call(kind, 0, (relayed, _) -> {
                if (!relayed) {
                    return Reply.of(new Target(false, method));
                }
                ServerAddress server = leader.serverFor(kind, request.origin());
                return Reply.of(new Target(true, (sent, client) -> relay.relay(server, sent, client)));
            });
            responder.onClosed(routed::cancel);
            routed.whenDone(outcome -> responder.loop().execute(() -> {
                switch (outcome) {
                    case Outcome.Success<Target>(Target target) -> start(name, target, request, responder);
                    case Outcome.Failure<Target>(Throwable cause) -> responder.end(RpcStatuses.of(cause));
                }
            }));
        });
    }

    private void start(String name, Target target, Request request, Responder responder) {
        running.put(responder, target.relayed());
        responder.onClosed(() -> running.remove(responder));
        if (!running.containsKey(responder) || endIfOutdated(responder, target.relayed())) {
            return;
        }
        try {
            target.method().call(request, responder);
        } catch (BadMessageException malformed) {
            responder.end(new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + malformed.getMessage()));
        } catch (RuntimeException failure) {
            LOG.error("failed to handle {}", name, failure);
            responder.end(RpcStatuses.of(failure));
        }
    }

    void routeChanged() {
        running.forEach(this::endIfOutdated);
    }

    private boolean endIfOutdated(Responder responder, boolean relayed) {
        boolean outdated = relayed != requests.route().relayed();
        if (outdated) {
            responder.end(SWITCHED);
        }
        return outdated;
    }
}

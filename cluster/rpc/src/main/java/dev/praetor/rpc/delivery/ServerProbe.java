package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenGetRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Obstacle;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.select.Condition;
import dev.praetor.rpc.select.Probe;
import dev.praetor.rpc.select.Rejection;
import java.time.Duration;

/**
 * Sends the cheapest requests to one particular server, without retrying on others. Consul's servers support them too, and
 * they need no token. A reply fails within a few {@link #TIMEOUT}s if there is no response. Thread-safe.
 */
public final class ServerProbe implements Probe {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Longer than a Consul follower waits for its leader before it starts an election. */
    private static final Duration MAX_LAG = Duration.ofSeconds(10);

    private final PeerClient client;

    public ServerProbe(CallClient connections) {
        this.client = new PeerClient(connections);
    }

    /** Succeeds if the server's process responds, even if it can serve no reads. */
    public Reply<?> ping(ServerAddress server) {
        return client.call(server, StatusMethods.PING, Nothing.INSTANCE, TIMEOUT.multipliedBy(2));
    }

    @Override
    public void examine(ServerAddress server, boolean full, Listener listener) {
        if (full) {
            examineFully(server, listener);
            return;
        }
        leader(server, server.datacenter()).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<String>(String leader) && !leader.isEmpty()) {
                listener.showed(Condition.RESPONDS, null);
                listener.showed(Condition.USABLE, null);
            } else {
                examineFully(server, listener);
            }
        });
    }

    private void examineFully(ServerAddress server, Listener listener) {
        read(server, true).whenDone(outcome -> {
            if (!isResponse(outcome)) {
                listener.showed(Condition.SILENT, null);
                return;
            }
            // During an election, the contact is old too. The read through the leader then shows when that has ended.
            boolean lags = outcome instanceof Outcome.Success<QueryMeta>(QueryMeta meta) && lags(meta);
            listener.showed(Condition.RESPONDS, lags);
            if (!lags) {
                read(server, false).whenDone(forwarded -> {
                    if (isResponse(forwarded)) {
                        listener.showed(Condition.USABLE, null);
                    }
                });
            }
        });
    }

    private static boolean lags(QueryMeta meta) {
        return meta.knownLeader() && meta.lastContact().compareTo(MAX_LAG) > 0;
    }

    @Override
    public Reply<Boolean> canServe(ServerAddress server, Rejection rejection) {
        return hasRoute(server, rejection)
                .then(routed -> routed ? read(server, true).map(meta -> !lags(meta)) : Reply.of(false))
                .then(current -> current ? getsThrough(read(server, false)) : Reply.of(false));
    }

    private Reply<Boolean> hasRoute(ServerAddress server, Rejection rejection) {
        if (!rejection.datacenter().isEmpty()) {
            return leader(server, rejection.datacenter()).map(_ -> true);
        }
        if (rejection.obstacle() == Obstacle.BUSY) {
            return Reply.of(true);
        }
        // An agent need not know the primary datacenter. A server forwards this request if it resolves tokens there.
        QueryOptions stale = new QueryOptionsBuilder().allowStale(true).build();
        var request = new ACLTokenGetRequest(
                ACLToken.ANONYMOUS_SECRET, ACLTokenGetRequest.SECRET, false, server.datacenter(), stale);
        return getsThrough(call(server, AclMethods.TOKEN_READ, request));
    }

    /** An error from the request's destination, such as the leader's rate limit, also shows that the server can forward. */
    private static Reply<Boolean> getsThrough(Reply<?> reply) {
        return reply.map(_ -> true)
                .otherwise(cause -> Reply.of(cause instanceof RemoteException error
                        && !isUnanswered(error)
                        && error.obstacle(true) == null));
    }

    private Reply<String> leader(ServerAddress server, String datacenter) {
        var request = new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", QueryOptionsCodec.ZERO);
        return call(server, StatusMethods.LEADER, request);
    }

    /** A rejection counts, because a rate limit moves only the rejected calls. */
    private static boolean isResponse(Outcome<?> outcome) {
        return !(outcome instanceof Outcome.Failure<?>(Throwable cause) && isUnanswered(cause));
    }

    /** Returns the metadata of a read that the server serves itself if it is {@code stale}, and otherwise forwards. */
    public Reply<QueryMeta> read(ServerAddress server, boolean stale) {
        // The instances do not matter, so the service need not exist.
        ServiceSpecificRequest request = new ServiceSpecificRequestBuilder()
                .datacenter(server.datacenter())
                .serviceName("praetor-probe")
                .options(new QueryOptionsBuilder().allowStale(stale).build())
                .build();
        return call(server, HealthMethods.SERVICE_NODES, request).map(response -> response.meta());
    }

    /**
     * Repeats a request once if it was sent and got no response, because the connection may predate the server's restart. A
     * failed dial is not repeated, since that would add to an overloaded server's work.
     */
    private <Q, R> Reply<R> call(ServerAddress server, Method<Q, R> method, Q request) {
        return client.call(server, method, request, TIMEOUT)
                .otherwise(cause -> cause instanceof CallFailedException failure && failure.sent()
                        ? client.call(server, method, request, TIMEOUT)
                        : Reply.failed(cause));
    }

    /** Returns whether a read may have failed because no server could serve it. Other errors are responses. */
    public static boolean isUnanswered(Throwable cause) {
        ErrorCode code = ErrorCode.of(cause);
        return code == ErrorCode.OTHER || code == ErrorCode.NO_LEADER;
    }
}

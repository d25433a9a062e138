package dev.praetor.grpc.subscribe;

import dev.praetor.base.memory.HeapPool;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.protobuf.MessageWriter;
import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.server.dispatch.HeldPermissions;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.WithThreshold;
import dev.praetor.state.interest.Query;
import dev.praetor.state.mesh.TerminatingGateways;
import dev.praetor.state.table.Scope;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code Subscribe}: streams a snapshot followed by each change (wire-grpc.md section 5.1). A resuming client always
 * gets a new snapshot, because a matching index does not prove matching data, for example after a server restarts
 * without a data directory. Thread-safe.
 */
public final class Subscribe implements Method {

    /** The maximum length of a service, datacenter or peer name in a request, in characters. */
    public static final int MAX_NAME_LENGTH = 1024;

    /** What a subscription adds to its call, in bytes: the subscriber and its permissions, without the token. */
    private static final int SUBSCRIBER_BYTES = 640;

    /** A watch keeps several copies of its names. This many bytes cover them, per character. */
    private static final int NAME_BYTES = 8;

    private static final Status ACL_CHANGED =
            new Status(Code.ABORTED, "subscription closed by server, ACL change occurred");

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.grpc-api.subscription");

    private final StreamAdmission admission;
    private final Watches watches;
    private final HeapPool feedMemory;
    private final ConcurrentHashMap<Query<InstanceSet>, Feed> feeds = new ConcurrentHashMap<>();

    public Subscribe(StreamAdmission admission, Watches watches) {
        this(admission, watches, HeapPool.of(HeapShare.SUBSCRIBED_SERVICES));
    }

    Subscribe(StreamAdmission admission, Watches watches, HeapPool feedMemory) {
        this.admission = admission;
        this.watches = watches;
        this.feedMemory = feedMemory;
    }

    /**
     * Returns the datacenter that must serve a request. An empty string means this server's, which also rejects
     * requests with overlong names.
     *
     * @throws dev.praetor.base.protobuf.BadMessageException if the request is malformed
     */
    public static String datacenterOf(byte[] message) {
        SubscribeRequest request = SubscribeRequest.read(message);
        return request.lengthError() == null ? request.datacenter() : "";
    }

    /** Returns the framed request for another datacenter. As in an RPC, a local token is removed. */
    public static byte[] forwarded(byte[] message, Predicate<String> isLocalToken) {
        SubscribeProto.RawRequest raw = SubscribeProto.REQUEST.decode(message);
        return isLocalToken.test(raw.token())
                ? SubscribeProto.REQUEST.frame(new SubscribeProto.RawRequest(
                        raw.topic(),
                        raw.key(),
                        "",
                        raw.index(),
                        raw.datacenter(),
                        raw.peerName(),
                        raw.wildcardSubject(),
                        raw.namedSubject()))
                : MessageWriter.frame(message);
    }

    @Override
    public void call(Request request, Responder responder) {
        SubscribeRequest subscription = SubscribeRequest.read(request.message());
        if (subscription.topic() == LeaderContact.TOPIC) {
            QueryMeta meta = watches.metaSource().meta(0);
            new LeaderContact(meta.lastContact(), meta.knownLeader()).send(responder);
            return;
        }
        Status tooLong = subscription.lengthError();
        Status error = tooLong == null ? Topics.validate(subscription) : tooLong;
        if (error != null) {
            responder.end(error);
            return;
        }
        admission
                .admit(
                        subscription.datacenter(),
                        subscription.token(),
                        rejection -> responder.end(rejection == null ? ACL_CHANGED : RpcStatuses.of(rejection)))
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<HeldPermissions>(Throwable cause) -> responder.end(RpcStatuses.of(cause));
                        case Outcome.Success<HeldPermissions>(HeldPermissions held) ->
                            open(subscription, held, responder);
                    }
                });
    }

    private void open(SubscribeRequest request, HeldPermissions held, Responder responder) {
        Subscriber subscriber = new Subscriber(
                responder,
                request.index() != 0,
                Visibility.of(held.permissions().authorizer()));
        Feed feed = join(request, subscriber);
        if (feed == null) {
            held.close();
            responder.end(new Status(
                    Code.RESOURCE_EXHAUSTED,
                    "gRPC memory limit exceeded: subscribed services may hold " + feedMemory.describeLimit()
                            + "; try again later or give the agent a larger heap"));
            return;
        }
        log(request, "new subscription");
        // The request is a fifth of a stream's memory, and only the log needs it.
        SubscribeRequest logged = LOG.isTraceEnabled() ? request : null;
        responder.onClosed(() -> {
            held.close();
            feed.remove(subscriber);
            if (logged != null) {
                log(logged, "subscription closed");
            }
        });
        if (logged == null) {
            responder.releaseRequest(SUBSCRIBER_BYTES + 2L * request.token().length());
        }
    }

    private static void log(SubscribeRequest request, String event) {
        LOG.atTrace()
                .addKeyValue("topic", SubscribeProto.TOPIC.nameOf(request.topic()))
                .addKeyValue("key", request.key())
                .addKeyValue("request_index", Long.toUnsignedString(request.index()))
                .log(event);
    }

    /** Adds a subscriber to its service's feed. Returns {@code null} if there is no memory for a new feed. */
    private @Nullable Feed join(SubscribeRequest request, Subscriber subscriber) {
        Query<InstanceSet> query = new WithThreshold(
                TerminatingGateways.health(
                        Scope.ofPeer(request.peerName()), request.key(), request.topic() == Topics.CONNECT_HEALTH),
                request.peerName().isEmpty() ? request.key() : "");
        long bytes = Feed.EMPTY_BYTES
                + (long) NAME_BYTES
                        * (request.key().length() + request.peerName().length());
        while (true) {
            Feed feed = feeds.computeIfAbsent(query, _ -> newFeed(query, bytes));
            if (feed == null || feed.add(subscriber)) {
                return feed;
            }
            feeds.remove(query, feed);
        }
    }

    private @Nullable Feed newFeed(Query<InstanceSet> query, long bytes) {
        return feedMemory.tryReserve(bytes)
                ? new Feed(watches, query, feedMemory, bytes, ended -> feeds.remove(ended.query(), ended))
                : null;
    }
}

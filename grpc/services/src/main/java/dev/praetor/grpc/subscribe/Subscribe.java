package dev.praetor.grpc.subscribe;

import dev.praetor.base.reply.Outcome;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.server.dispatch.HeldPermissions;
import dev.praetor.server.route.StreamAdmission;
import dev.praetor.server.watch.Watches;
import java.util.concurrent.ConcurrentHashMap;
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

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.grpc-api.subscription");

    private final StreamAdmission admission;
    private final Watches watches;
    private final ConcurrentHashMap<Subject, Feed> feeds = new ConcurrentHashMap<>();

    public Subscribe(StreamAdmission admission, Watches watches) {
        this.admission = admission;
        this.watches = watches;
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
        Subscriber subscriber = new Subscriber(responder, subscription.index() != 0);
        admission
                .admit(subscription.datacenter(), subscription.token(), subscriber)
                .whenDone(outcome -> {
                    switch (outcome) {
                        case Outcome.Failure<HeldPermissions>(Throwable cause) -> responder.end(RpcStatuses.of(cause));
                        case Outcome.Success<HeldPermissions>(HeldPermissions held) -> {
                            log(subscription, "new subscription");
                            Feed feed = join(Subject.of(subscription, held.permissions()), subscriber);
                            responder.onClosed(() -> {
                                held.close();
                                feed.remove(subscriber);
                                log(subscription, "subscription closed");
                            });
                        }
                    }
                });
    }

    private static void log(SubscribeRequest request, String event) {
        LOG.atTrace()
                .addKeyValue("topic", SubscribeProto.TOPIC.nameOf(request.topic()))
                .addKeyValue("key", request.key())
                .addKeyValue("request_index", Long.toUnsignedString(request.index()))
                .log(event);
    }

    private Feed join(Subject subject, Subscriber subscriber) {
        while (true) {
            Feed feed = feeds.computeIfAbsent(
                    subject, key -> new Feed(watches, key, ended -> feeds.remove(ended.subject(), ended)));
            if (feed.add(subscriber)) {
                return feed;
            }
            feeds.remove(subject, feed);
        }
    }
}

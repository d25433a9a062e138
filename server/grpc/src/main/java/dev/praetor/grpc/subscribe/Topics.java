package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import org.jspecify.annotations.Nullable;

/** The subscription topics and their numbers. Client agents subscribe only to service instances. */
final class Topics {

    /** The instances of a service. */
    static final int HEALTH = 1;

    /** The mesh-capable instances of a service. */
    static final int CONNECT_HEALTH = 2;

    private static final int SERVICE_LIST = 7;

    private Topics() {}

    /**
     * Returns Consul's error for an unsupported request (wire-grpc.md section 5.2), or {@code null} if it is supported.
     */
    static @Nullable Status validate(SubscribeRequest request) {
        if (request.key().isEmpty() && !request.wildcard()) {
            return new Status(Code.INVALID_ARGUMENT, "either WildcardSubject or NamedSubject.Key is required");
        }
        int topic = request.topic();
        String name = SubscribeProto.TOPIC.nameOf(topic);
        if (topic == 0 || !SubscribeProto.TOPIC.isKnown(topic)) {
            return new Status(Code.INVALID_ARGUMENT, "cannot construct subject for topic " + name);
        }
        if (topic == SERVICE_LIST && !request.wildcard()) {
            return new Status(Code.INVALID_ARGUMENT, "topic ServiceList can only be consumed using WildcardSubject");
        }
        if (topic != HEALTH && topic != CONNECT_HEALTH) {
            return new Status(Code.UNIMPLEMENTED, "topic " + name + " is not served");
        }
        return request.wildcard()
                ? new Status(Code.UNKNOWN, "topic " + name + " does not support wildcard subscriptions")
                : null;
    }
}

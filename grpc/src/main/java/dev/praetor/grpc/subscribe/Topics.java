package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The subscription topics and their numbers. Client agents subscribe only to service instances. */
final class Topics {

    /** The instances of a service. */
    static final int HEALTH = 1;

    /** The mesh-capable instances of a service. */
    static final int CONNECT_HEALTH = 2;

    private static final int SERVICE_LIST = 7;

    private static final List<String> NAMES = List.of(
            "Unknown",
            "ServiceHealth",
            "ServiceHealthConnect",
            "MeshConfig",
            "ServiceResolver",
            "IngressGateway",
            "ServiceIntentions",
            "ServiceList",
            "ServiceDefaults",
            "APIGateway",
            "TCPRoute",
            "HTTPRoute",
            "InlineCertificate",
            "BoundAPIGateway",
            "IPRateLimit",
            "SamenessGroup",
            "JWTProvider",
            "ExportedServices",
            "FileSystemCertificate");

    private Topics() {}

    /** Returns a topic's name, or its number if it is unknown. */
    static String name(long topic) {
        return topic >= 0 && topic < NAMES.size() ? NAMES.get((int) topic) : Long.toString(topic);
    }

    /**
     * Returns Consul's error for an unsupported request (wire-grpc.md section 5.2), or {@code null} if it is supported.
     */
    static @Nullable Status refusal(SubscribeRequest request) {
        if (request.key().isEmpty() && !request.everything()) {
            return new Status(Code.INVALID_ARGUMENT, "either WildcardSubject or NamedSubject.Key is required");
        }
        long topic = request.topic();
        String name = name(topic);
        if (topic == 0 || topic < 0 || topic >= NAMES.size()) {
            return new Status(Code.INVALID_ARGUMENT, "cannot construct subject for topic " + name);
        }
        if (topic == SERVICE_LIST && !request.everything()) {
            return new Status(Code.INVALID_ARGUMENT, "topic ServiceList can only be consumed using WildcardSubject");
        }
        if (topic != HEALTH && topic != CONNECT_HEALTH) {
            return new Status(Code.UNIMPLEMENTED, "topic " + name + " is not served");
        }
        return request.everything()
                ? new Status(Code.UNKNOWN, "topic " + name + " does not support wildcard subscriptions")
                : null;
    }
}

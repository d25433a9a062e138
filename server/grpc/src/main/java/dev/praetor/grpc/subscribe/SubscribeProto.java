package dev.praetor.grpc.subscribe;

import static dev.praetor.grpc.catalog.CatalogProto.CHECK_SERVICE_NODE;
import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.DOUBLE;
import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT64;

import dev.praetor.grpc.proto.EnumType;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of the subscription service (wire-grpc.md section 5). */
public final class SubscribeProto {

    private static final ProtoFile FILE = new ProtoFile("hashicorp/consul/subscribe.proto", "subscribe");

    static final int REGISTER = 0;
    static final int DEREGISTER = 1;

    record NamedSubject(String key, String peerName) {}

    /** Current clients send the subject as a nested message, and older ones as top-level fields. */
    record RawRequest(
            int topic,
            String key,
            String token,
            @Unsigned long index,
            String datacenter,
            String peerName,
            @Nullable Boolean wildcardSubject,
            @Nullable NamedSubject namedSubject) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "RawRequest[" + "topic=" + topic + "]";
        }
    }

    record ServiceHealthUpdate(int op, @Nullable CheckServiceNode checkServiceNode) {}

    record EventBatch(List<Event> events) {}

    /**
     * @param protectThreshold Praetor's addition, which other clients skip: the service's threshold from this event on,
     *     or 0. Only the end of a snapshot and later events have it
     */
    record Event(
            @Unsigned long index,
            @Nullable Boolean endOfSnapshot,
            @Nullable Boolean newSnapshotToFollow,
            @Nullable EventBatch eventBatch,
            @Nullable ServiceHealthUpdate serviceHealth,
            double protectThreshold) {}

    static final EnumType TOPIC = FILE.enumType(
            "Topic",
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

    private static final EnumType CATALOG_OP = FILE.enumType("CatalogOp", "Register", "Deregister");

    private static final MessageType<NamedSubject> NAMED_SUBJECT =
            FILE.message("NamedSubject", NamedSubject.class, fields -> {
                fields.field(1, "Key", STRING);
                fields.unused(2, "Namespace", STRING);
                fields.unused(3, "Partition", STRING);
                fields.field(4, "PeerName", STRING);
            });

    static final MessageType<RawRequest> REQUEST = FILE.message("SubscribeRequest", RawRequest.class, fields -> {
        fields.field(1, "Topic", TOPIC);
        fields.field(2, "Key", STRING);
        fields.field(3, "Token", STRING);
        fields.field(4, "Index", UINT64);
        fields.field(5, "Datacenter", STRING);
        fields.unused(6, "Namespace", STRING);
        fields.unused(7, "Partition", STRING);
        fields.field(8, "PeerName", STRING);
        fields.oneof("Subject", 9, "WildcardSubject", BOOL);
        fields.oneof("Subject", 10, "NamedSubject", NAMED_SUBJECT);
    });

    private static final MessageType<ServiceHealthUpdate> SERVICE_HEALTH_UPDATE =
            FILE.message("ServiceHealthUpdate", ServiceHealthUpdate.class, fields -> {
                fields.field(1, "Op", CATALOG_OP);
                fields.field(2, "CheckServiceNode", CHECK_SERVICE_NODE).nullable();
            });

    private static final MessageType<EventBatch> EVENT_BATCH =
            FILE.message("EventBatch", EventBatch.class, fields -> fields.repeated(1, "Events", SubscribeProto.EVENT));

    static final MessageType<Event> EVENT = FILE.message("Event", Event.class, fields -> {
        fields.field(1, "Index", UINT64);
        fields.oneof("Payload", 2, "EndOfSnapshot", BOOL);
        fields.oneof("Payload", 3, "NewSnapshotToFollow", BOOL);
        fields.oneof("Payload", 4, "EventBatch", EVENT_BATCH);
        fields.oneof("Payload", 10, "ServiceHealth", SERVICE_HEALTH_UPDATE);
        fields.field(1000, "ProtectThreshold", DOUBLE);
    });

    public static final Service SERVICE =
            FILE.service("StateChangeSubscription", Rpc.serverStream("Subscribe", REQUEST, EVENT));

    private SubscribeProto() {}
}

package dev.praetor.grpc.peering;

import static dev.praetor.grpc.proto.Scalar.BYTES;
import static dev.praetor.grpc.proto.Scalar.INT32;
import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.catalog.CatalogProto;
import dev.praetor.grpc.catalog.PlainInstanceProto;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.model.peering.SecretExchange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of the replication stream. */
final class StreamProto {

    static final String STREAM_RESOURCES = "hashicorp.consul.internal.peerstream.PeerStreamService/StreamResources";
    static final String EXCHANGE_SECRET = "hashicorp.consul.internal.peerstream.PeerStreamService/ExchangeSecret";

    private static final String URL_PREFIX = "type.googleapis.com/hashicorp.consul.internal.";
    static final String SERVICE_URL = URL_PREFIX + "peerstream.ExportedService";
    static final String LIST_URL = URL_PREFIX + "peerstream.ExportedServiceList";
    static final String BUNDLE_URL = URL_PREFIX + "peering.PeeringTrustBundle";
    static final String ADDRESSES_URL = URL_PREFIX + "peering.PeeringServerAddresses";

    /** The only operation. */
    static final int UPSERT = 1;

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/peerstream.proto", "hashicorp.consul.internal.peerstream");

    record Open(String peerId, String streamSecretId, RemoteInfo remote) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "Open[" + peerId + "]";
        }
    }

    /** Subscribes to a type of resource, or acknowledges a response if it has a nonce. */
    record Ack(
            String peerId,
            String responseNonce,
            String resourceUrl,
            @Nullable Rejection error) {}

    record Rejection(int code, String message) {}

    record Update(String nonce, String resourceUrl, String resourceId, Any resource, int operation) {}

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Any(String typeUrl, byte[] value) {}

    record Empty() {}

    /** Has at most one part. */
    record Envelope(
            @Nullable Open open,
            @Nullable Ack request,
            @Nullable Update response,
            @Nullable Empty terminated,
            @Nullable Empty heartbeat) {

        static final Envelope TERMINATED = new Envelope(null, null, null, new Empty(), null);
        static final Envelope HEARTBEAT = new Envelope(null, null, null, null, new Empty());

        static Envelope of(Ack request) {
            return new Envelope(null, request, null, null, null);
        }
    }

    record Instances(List<CheckServiceNode> nodes) {}

    record ServiceList(List<String> services) {}

    record StreamSecret(String streamSecret) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "StreamSecret[]";
        }
    }

    private static final MessageType<Open> OPEN = FILE.message("Open", Open.class, fields -> {
        fields.field(1, "PeerID", STRING);
        fields.field(2, "StreamSecretID", STRING);
        fields.field(3, "Remote", PeeringProto.REMOTE);
    });

    private static final MessageType<Rejection> REJECTION = FILE.message(
            "Status", Rejection.class, fields -> fields.field(1, "code", INT32).field(2, "message", STRING));

    private static final MessageType<Ack> REQUEST = FILE.message("Request", Ack.class, fields -> {
        fields.field(1, "PeerID", STRING);
        fields.field(2, "ResponseNonce", STRING);
        fields.field(3, "ResourceURL", STRING);
        fields.field(5, "Error", REJECTION).nullable();
    });

    private static final MessageType<Any> ANY = FILE.message(
            "Any", Any.class, fields -> fields.field(1, "type_url", STRING).field(2, "value", BYTES));

    private static final MessageType<Update> RESPONSE = FILE.message("Response", Update.class, fields -> {
        fields.field(1, "Nonce", STRING);
        fields.field(2, "ResourceURL", STRING);
        fields.field(3, "ResourceID", STRING);
        fields.field(4, "Resource", ANY);
        fields.field(5, "operation", INT32);
    });

    private static final MessageType<Empty> EMPTY = FILE.message("Empty", Empty.class, _ -> {});

    static final MessageType<Envelope> ENVELOPE = FILE.message("ReplicationMessage", Envelope.class, fields -> {
        fields.oneof("Payload", 1, "open", OPEN);
        fields.oneof("Payload", 2, "request", REQUEST);
        fields.oneof("Payload", 3, "response", RESPONSE);
        fields.oneof("Payload", 4, "terminated", EMPTY);
        fields.oneof("Payload", 5, "heartbeat", EMPTY);
    });

    static final MessageType<Instances> INSTANCES = FILE.message(
            "ExportedService", Instances.class, fields -> fields.repeated(1, "Nodes", CatalogProto.CHECK_SERVICE_NODE));

    /** Encodes the instances of a service that is not a proxy. */
    static final MessageType<Instances> PLAIN_INSTANCES = FILE.message(
            "ExportedService", Instances.class, fields -> fields.repeated(1, "Nodes", PlainInstanceProto.INSTANCE));

    static final MessageType<ServiceList> SERVICE_LIST =
            FILE.message("ExportedServiceList", ServiceList.class, fields -> fields.repeated(1, "Services", STRING));

    static final MessageType<SecretExchange> EXCHANGE_REQUEST = FILE.message(
            "ExchangeSecretRequest",
            SecretExchange.class,
            fields -> fields.field(1, "PeerID", STRING).field(2, "EstablishmentSecret", STRING));

    static final MessageType<StreamSecret> EXCHANGE_RESPONSE = FILE.message(
            "ExchangeSecretResponse", StreamSecret.class, fields -> fields.field(1, "StreamSecret", STRING));

    private StreamProto() {}
}

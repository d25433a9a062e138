package dev.praetor.grpc.peering;

import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT64;
import static dev.praetor.grpc.proto.WellKnownTypes.TIMESTAMP;

import dev.praetor.grpc.catalog.CommonProto;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.peering.IndexedPeerings;
import dev.praetor.model.peering.IndexedResolvedExports;
import dev.praetor.model.peering.IndexedTrustBundles;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.model.peering.ResolvedConsumers;
import dev.praetor.model.peering.ResolvedExport;
import dev.praetor.model.peering.StreamStatus;
import dev.praetor.model.peering.TrustBundle;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of the peering service (wire-grpc.md section 6). */
final class PeeringProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/peering.proto", "hashicorp.consul.internal.peering");

    record Named(String name, String kind) {}

    record TokenRequest(
            String peerName,
            String peeringToken,
            @Nullable Map<String, String> meta,
            @Nullable List<String> serverExternalAddresses) {

        /** Omits the token. */
        @Override
        public String toString() {
            return "TokenRequest[" + peerName + "]";
        }
    }

    record Token(String peeringToken) {

        /** Omits the token. */
        @Override
        public String toString() {
            return "Token[]";
        }
    }

    record Addresses(List<String> addresses) {}

    /** A peering with its state as a number. */
    private record Numbered(
            String id,
            String name,
            @Nullable Instant deletedAt,
            @Nullable Map<String, String> meta,
            int state,
            String peerId,
            @Nullable List<String> peerCaPems,
            String peerServerName,
            @Nullable List<String> peerServerAddresses,
            long createIndex,
            long modifyIndex,
            StreamStatus streamStatus,
            RemoteInfo remote,
            @Nullable List<String> manualServerAddresses) {}

    static final MessageType<RemoteInfo> REMOTE = FILE.message("RemoteInfo", RemoteInfo.class, fields -> {
        fields.field(1, "Partition", STRING);
        fields.field(2, "Datacenter", STRING);
        fields.field(3, "Locality", CommonProto.LOCALITY).nullable();
    });

    private static final MessageType<StreamStatus> STREAM_STATUS =
            FILE.message("StreamStatus", StreamStatus.class, fields -> {
                fields.repeated(1, "ImportedServices", STRING).nullable();
                fields.repeated(2, "ExportedServices", STRING).nullable();
                fields.field(3, "LastHeartbeat", TIMESTAMP).nullable();
                fields.field(4, "LastReceive", TIMESTAMP).nullable();
                fields.field(5, "LastSend", TIMESTAMP).nullable();
            });

    private static final MessageType<Peering> PEERING = FILE.message("Peering", Numbered.class, fields -> {
                fields.field(1, "ID", STRING);
                fields.field(2, "Name", STRING);
                fields.field(4, "DeletedAt", TIMESTAMP).nullable();
                fields.map(5, "Meta", STRING).nullable();
                fields.field(6, "State", FILE.enumType("PeeringState", Peering.STATES.toArray(String[]::new)));
                fields.field(7, "PeerID", STRING);
                fields.repeated(8, "PeerCAPems", STRING).nullable();
                fields.field(9, "PeerServerName", STRING);
                fields.repeated(10, "PeerServerAddresses", STRING).nullable();
                fields.field(11, "CreateIndex", UINT64);
                fields.field(12, "ModifyIndex", UINT64);
                fields.field(13, "StreamStatus", STREAM_STATUS);
                fields.field(17, "Remote", REMOTE);
                fields.repeated(18, "ManualServerAddresses", STRING).nullable();
            })
            .convert(Peering.class, PeeringProto::numbered, PeeringProto::named);

    static final MessageType<TrustBundle> BUNDLE = FILE.message("PeeringTrustBundle", TrustBundle.class, fields -> {
        fields.field(1, "TrustDomain", STRING);
        fields.field(2, "PeerName", STRING);
        fields.repeated(4, "RootPEMs", STRING);
        fields.field(5, "ExportedPartition", STRING);
        fields.field(6, "CreateIndex", UINT64);
        fields.field(7, "ModifyIndex", UINT64);
    });

    static final MessageType<Addresses> ADDRESSES =
            FILE.message("PeeringServerAddresses", Addresses.class, fields -> fields.repeated(1, "Addresses", STRING));

    /** Decodes every request that names a peering or a service in its first field. */
    static final MessageType<Named> NAMED = FILE.message(
            "NamedRequest",
            Named.class,
            fields -> fields.field(1, "Name", STRING).field(4, "Kind", STRING));

    static final MessageType<TokenRequest> GENERATE_REQUEST =
            FILE.message("GenerateTokenRequest", TokenRequest.class, fields -> {
                fields.field(1, "PeerName", STRING);
                fields.map(5, "Meta", STRING).nullable();
                fields.repeated(6, "ServerExternalAddresses", STRING).nullable();
            });

    static final MessageType<Token> GENERATE_RESPONSE =
            FILE.message("GenerateTokenResponse", Token.class, fields -> fields.field(1, "PeeringToken", STRING));

    static final MessageType<TokenRequest> ESTABLISH_REQUEST =
            FILE.message("EstablishRequest", TokenRequest.class, fields -> {
                fields.field(1, "PeerName", STRING);
                fields.field(2, "PeeringToken", STRING);
                fields.map(4, "Meta", STRING).nullable();
            });

    /** Also encodes the response of a read, whose single peering has the same field number. */
    static final MessageType<IndexedPeerings> PEERINGS = FILE.message(
            "PeeringListResponse", IndexedPeerings.class, fields -> fields.repeated(1, "Peerings", PEERING));

    /** Also encodes the response of a read. */
    static final MessageType<IndexedTrustBundles> BUNDLES = FILE.message(
            "TrustBundleListByServiceResponse",
            IndexedTrustBundles.class,
            fields -> fields.repeated(2, "Bundles", BUNDLE));

    private static final MessageType<ResolvedConsumers> CONSUMERS =
            FILE.message("Consumers", ResolvedConsumers.class, fields -> fields.repeated(1, "Peers", STRING));

    private static final MessageType<ResolvedExport> EXPORT = FILE.message(
            "ResolvedExportedService",
            ResolvedExport.class,
            fields -> fields.field(1, "Service", STRING).field(3, "Consumers", CONSUMERS));

    static final MessageType<IndexedResolvedExports> EXPORTS = FILE.message(
            "GetResolvedExportedServicesResponse",
            IndexedResolvedExports.class,
            fields -> fields.repeated(1, "services", EXPORT));

    private PeeringProto() {}

    private static Numbered numbered(Peering from) {
        return new Numbered(
                from.id(),
                from.name(),
                from.deletedAt(),
                from.meta(),
                Math.max(0, Peering.STATES.indexOf(from.state())),
                from.peerId(),
                from.peerCaPems(),
                from.peerServerName(),
                from.peerServerAddresses(),
                from.createIndex(),
                from.modifyIndex(),
                from.streamStatus(),
                from.remote(),
                from.manualServerAddresses());
    }

    private static Peering named(Numbered from) {
        return new Peering(
                from.id(),
                from.name(),
                from.deletedAt(),
                from.meta(),
                Peering.stateName(from.state()),
                from.peerId(),
                from.peerCaPems(),
                from.peerServerName(),
                from.peerServerAddresses(),
                from.manualServerAddresses(),
                from.streamStatus(),
                from.createIndex(),
                from.modifyIndex(),
                from.remote());
    }
}

package dev.praetor.agent.autoconfig;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.INT64;
import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT64;
import static dev.praetor.grpc.proto.WellKnownTypes.TIMESTAMP;

import dev.praetor.agent.autoconfig.AutoConfigResponse.Acl;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Config;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Encryption;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Gossip;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Meta;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Roots;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Tls;
import dev.praetor.agent.autoconfig.AutoConfigResponse.Tokens;
import dev.praetor.base.Bytes;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.RpcException;

/** The fields of {@code auto_config}'s protobuf messages that agents use (wire-rpc.md section 5). */
final class AutoConfigProto {

    record Request(String datacenter, String node, String segment, String jwt, String csr, String partition) {
        @Override
        public String toString() {
            return "Request[node=" + node + "]";
        }
    }

    private static final ProtoFile FILE = new ProtoFile("auto_config.proto", "hashicorp.consul.internal.autoconf");

    static final MessageType<Request> REQUEST = FILE.message("AutoConfigRequest", Request.class, fields -> {
        fields.field(1, "Datacenter", STRING);
        fields.field(2, "Node", STRING);
        fields.field(4, "Segment", STRING);
        fields.field(5, "JWT", STRING);
        fields.field(7, "CSR", STRING);
        fields.field(8, "Partition", STRING);
    });

    private static final MessageType<Tokens> TOKENS = FILE.message("ACLTokens", Tokens.class, fields -> {
        fields.field(5, "Agent", STRING);
    });

    private static final MessageType<Acl> ACL = FILE.message("ACL", Acl.class, fields -> {
        fields.field(1, "Enabled", BOOL);
        fields.field(2, "PolicyTTL", STRING);
        fields.field(3, "RoleTTL", STRING);
        fields.field(4, "TokenTTL", STRING);
        fields.field(5, "DownPolicy", STRING);
        fields.field(6, "DefaultPolicy", STRING);
        fields.field(7, "EnableKeyListPolicy", BOOL);
        fields.field(8, "Tokens", TOKENS);
    });

    private static final MessageType<Encryption> ENCRYPTION =
            FILE.message("GossipEncryption", Encryption.class, fields -> {
                fields.field(1, "Key", STRING);
                fields.field(2, "VerifyIncoming", BOOL);
                fields.field(3, "VerifyOutgoing", BOOL);
            });

    private static final MessageType<Gossip> GOSSIP = FILE.message("Gossip", Gossip.class, fields -> {
        fields.field(1, "Encryption", ENCRYPTION).nullable();
        fields.repeated(2, "RetryJoinLAN", STRING);
    });

    private static final MessageType<Tls> TLS = FILE.message("TLS", Tls.class, fields -> {
        fields.field(1, "VerifyOutgoing", BOOL);
        fields.field(2, "VerifyServerHostname", BOOL);
        fields.field(3, "CipherSuites", STRING);
        fields.field(4, "MinVersion", STRING);
    });

    private static final MessageType<Config> CONFIG = FILE.message("Config", Config.class, fields -> {
        fields.field(1, "Datacenter", STRING);
        fields.field(2, "PrimaryDatacenter", STRING);
        fields.field(3, "NodeName", STRING);
        fields.field(5, "ACL", ACL);
        fields.field(7, "Gossip", GOSSIP);
        fields.field(8, "TLS", TLS);
    });

    private static final MessageType<RaftIndex> RAFT_INDEX = FILE.message("RaftIndex", RaftIndex.class, fields -> {
        fields.field(1, "CreateIndex", UINT64);
        fields.field(2, "ModifyIndex", UINT64);
    });

    private static final MessageType<CARoot> ROOT = FILE.message("CARoot", CARoot.class, fields -> {
        fields.field(1, "ID", STRING);
        fields.field(2, "Name", STRING);
        fields.field(3, "SerialNumber", UINT64);
        fields.field(4, "SigningKeyID", STRING);
        fields.field(5, "ExternalTrustDomain", STRING);
        fields.field(6, "NotBefore", TIMESTAMP);
        fields.field(7, "NotAfter", TIMESTAMP);
        fields.field(8, "RootCert", STRING);
        fields.repeated(9, "IntermediateCerts", STRING);
        fields.field(12, "Active", BOOL);
        fields.field(13, "RotatedOutAt", TIMESTAMP);
        fields.field(14, "PrivateKeyType", STRING);
        fields.field(15, "PrivateKeyBits", INT64);
        fields.field(16, "RaftIndex", RAFT_INDEX);
    });

    private static final MessageType<Meta> META = FILE.message("QueryMeta", Meta.class, fields -> {
        fields.field(1, "Index", UINT64);
    });

    private static final MessageType<Roots> ROOTS = FILE.message("CARoots", Roots.class, fields -> {
        fields.field(1, "ActiveRootID", STRING);
        fields.field(2, "TrustDomain", STRING);
        fields.repeated(3, "Roots", ROOT);
        fields.field(4, "QueryMeta", META);
    });

    private static final MessageType<IssuedCert> CERTIFICATE = FILE.message("IssuedCert", IssuedCert.class, fields -> {
        fields.field(1, "SerialNumber", STRING);
        fields.field(2, "CertPEM", STRING);
        fields.field(3, "PrivateKeyPEM", STRING);
        fields.field(6, "Agent", STRING);
        fields.field(7, "AgentURI", STRING);
        fields.field(8, "ValidAfter", TIMESTAMP);
        fields.field(9, "ValidBefore", TIMESTAMP);
        fields.field(11, "RaftIndex", RAFT_INDEX);
    });

    static final MessageType<AutoConfigResponse> RESPONSE =
            FILE.message("AutoConfigResponse", AutoConfigResponse.class, fields -> {
                fields.field(1, "Config", CONFIG);
                fields.field(2, "CARoots", ROOTS);
                fields.field(3, "Certificate", CERTIFICATE).nullable();
                fields.repeated(4, "ExtraCACertificates", STRING);
            });

    private AutoConfigProto() {}

    /**
     * Decodes a message, skipping unknown fields.
     *
     * @throws RpcException if it is malformed
     */
    static <T> T decode(MessageType<T> type, Bytes encoded) {
        try {
            return type.decode(encoded.array());
        } catch (BadMessageException e) {
            throw new RpcException("malformed auto-config message: " + e.getMessage());
        }
    }
}

package dev.praetor.grpc.ca;

import static dev.praetor.grpc.proto.Scalar.BOOL;
import static dev.praetor.grpc.proto.Scalar.STRING;
import static dev.praetor.grpc.proto.Scalar.UINT64;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import dev.praetor.grpc.proto.WellKnownTypes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of the CA service (wire-grpc.md section 7.3). */
public final class CaProto {

    private static final ProtoFile FILE =
            new ProtoFile("hashicorp/consul/connectca.proto", "hashicorp.consul.connectca");

    record WatchRootsRequest() {}

    record Root(
            String id,
            String name,
            long serialNumber,
            String signingKeyId,
            String rootCert,
            List<String> intermediateCerts,
            boolean active,
            @Nullable Instant rotatedOutAt) {}

    record WatchRootsResponse(String activeRootId, String trustDomain, List<Root> roots) {}

    record SignRequest(String csr) {}

    record SignResponse(String certPem) {}

    private static final MessageType<Root> ROOT = FILE.message("CARoot", Root.class, fields -> {
        fields.field(1, "id", STRING);
        fields.field(2, "name", STRING);
        fields.field(3, "serial_number", UINT64);
        fields.field(4, "signing_key_id", STRING);
        fields.field(5, "root_cert", STRING);
        fields.repeated(6, "intermediate_certs", STRING);
        fields.field(7, "active", BOOL);
        fields.field(8, "rotated_out_at", WellKnownTypes.TIMESTAMP).nullable();
    });

    static final MessageType<WatchRootsRequest> WATCH_ROOTS_REQUEST =
            FILE.message("WatchRootsRequest", WatchRootsRequest.class, _ -> {});

    static final MessageType<WatchRootsResponse> WATCH_ROOTS_RESPONSE =
            FILE.message("WatchRootsResponse", WatchRootsResponse.class, fields -> {
                fields.field(1, "active_root_id", STRING);
                fields.field(2, "trust_domain", STRING);
                fields.repeated(3, "roots", ROOT);
            });

    static final MessageType<SignRequest> SIGN_REQUEST =
            FILE.message("SignRequest", SignRequest.class, fields -> fields.field(1, "csr", STRING));

    static final MessageType<SignResponse> SIGN_RESPONSE =
            FILE.message("SignResponse", SignResponse.class, fields -> fields.field(2, "cert_pem", STRING));

    public static final Service SERVICE = FILE.service(
            "ConnectCAService",
            Rpc.serverStream("WatchRoots", WATCH_ROOTS_REQUEST, WATCH_ROOTS_RESPONSE),
            Rpc.unary("Sign", SIGN_REQUEST, SIGN_RESPONSE));

    private CaProto() {}
}

package dev.praetor.grpc.acl;

import static dev.praetor.grpc.proto.Scalar.STRING;

import dev.praetor.grpc.proto.MessageType;
import dev.praetor.grpc.proto.ProtoFile;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.proto.Service.Rpc;
import java.util.Map;

/** The messages of the ACL service (wire-grpc.md section 7.4). */
public final class AclProto {

    private static final ProtoFile FILE = new ProtoFile("hashicorp/consul/acl.proto", "hashicorp.consul.acl");

    record LoginRequest(String authMethod, String bearerToken, Map<String, String> meta, String datacenter) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "LoginRequest[" + authMethod + "]";
        }
    }

    record LoginToken(String accessorId, String secretId) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "LoginToken[" + accessorId + "]";
        }
    }

    record LoginResponse(LoginToken token) {}

    record LogoutRequest(String token, String datacenter) {

        /** Omits the secret. */
        @Override
        public String toString() {
            return "LogoutRequest[" + datacenter + "]";
        }
    }

    record LogoutResponse() {}

    static final MessageType<LoginRequest> LOGIN_REQUEST = FILE.message("LoginRequest", LoginRequest.class, fields -> {
        fields.field(1, "auth_method", STRING);
        fields.field(2, "bearer_token", STRING);
        fields.map(3, "meta", STRING);
        fields.unused(4, "namespace", STRING);
        fields.unused(5, "partition", STRING);
        fields.field(6, "datacenter", STRING);
    });

    private static final MessageType<LoginToken> LOGIN_TOKEN = FILE.message("LoginToken", LoginToken.class, fields -> {
        fields.field(1, "accessor_id", STRING);
        fields.field(2, "secret_id", STRING);
    });

    static final MessageType<LoginResponse> LOGIN_RESPONSE =
            FILE.message("LoginResponse", LoginResponse.class, fields -> fields.field(1, "token", LOGIN_TOKEN));

    static final MessageType<LogoutRequest> LOGOUT_REQUEST =
            FILE.message("LogoutRequest", LogoutRequest.class, fields -> {
                fields.field(1, "token", STRING);
                fields.field(2, "datacenter", STRING);
            });

    static final MessageType<LogoutResponse> LOGOUT_RESPONSE =
            FILE.message("LogoutResponse", LogoutResponse.class, _ -> {});

    public static final Service SERVICE = FILE.service(
            "ACLService",
            Rpc.unary("Login", LOGIN_REQUEST, LOGIN_RESPONSE),
            Rpc.unary("Logout", LOGOUT_REQUEST, LOGOUT_RESPONSE));

    private AclProto() {}
}

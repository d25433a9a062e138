package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.protocol.PermissionRule.check;

import dev.praetor.base.Bytes;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.CASignRequestCodec;
import dev.praetor.model.connect.SignedResponse;
import dev.praetor.model.connect.SignedResponseCodec;
import dev.praetor.model.wire.Codecs;

/**
 * The RPC methods for client agents that have no certificate yet. They are served only over TLS without a client
 * certificate (wire-rpc.md section 1, byte 7).
 */
public final class EnrollmentMethods {

    /** Signs an agent's certificate. */
    public static final Method<CASignRequest, SignedResponse> AUTO_ENCRYPT = new Method<>(
            "AutoEncrypt.Sign",
            PermissionRules.of(check(NODE, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CASignRequestCodec.INSTANCE,
            SignedResponseCodec.INSTANCE);

    /** Exchanges a JWT for an agent's configuration and credentials. Both messages are protobuf. */
    public static final Method<Bytes, Bytes> AUTO_CONFIG = new Method<>(
            "AutoConfig.InitialConfiguration",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(_ -> ""),
            Codecs.BYTES,
            Codecs.BYTES);

    private EnrollmentMethods() {}
}

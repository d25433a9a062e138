package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARequestCodec;
import dev.praetor.model.connect.CASignRequest;
import dev.praetor.model.connect.CASignRequestCodec;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IndexedCARootsCodec;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.IssuedCertCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods of the mesh CA (wire-rpc.md section 5). All but one initialize the CA on first use. */
public final class ConnectCaMethods {

    /** Reads the trust domain and the trusted roots, which are public. */
    public static final Method<DCSpecificRequest, IndexedCARoots> ROOTS = new Method<>(
            "ConnectCA.Roots",
            PermissionRules.none(),
            RateClass.READ,
            MethodMetrics.NONE.withCacheType("connect-ca-root"),
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedCARootsCodec.INSTANCE);

    /** Like {@link #ROOTS}, but returns no roots if the CA is unused. Consul lacks it. */
    public static final Method<DCSpecificRequest, IndexedCARoots> STORED_ROOTS = new Method<>(
            "Praetor.StoredRoots",
            PermissionRules.none(),
            RateClass.READ,
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedCARootsCodec.INSTANCE);

    /** Signs a leaf certificate. The kind of SPIFFE ID in the request decides which permission it needs. */
    public static final Method<CASignRequest, IssuedCert> SIGN = new Method<>(
            "ConnectCA.Sign",
            PermissionRules.of(check(SERVICE, WRITE), check(NODE, WRITE), check(MESH, WRITE), check(ACL, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CASignRequestCodec.INSTANCE,
            IssuedCertCodec.INSTANCE);

    /** Signs the intermediate certificate of a secondary datacenter, and returns it as PEM. */
    public static final Method<CASignRequest, String> SIGN_INTERMEDIATE = new Method<>(
            "ConnectCA.SignIntermediate",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CASignRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads the configuration. It may contain keys and tokens, so this needs write access. */
    public static final Method<DCSpecificRequest, CAConfiguration> CONFIGURATION_GET = new Method<>(
            "ConnectCA.ConfigurationGet",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            CAConfigurationCodec.INSTANCE);

    /** Replaces the configuration, and rotates the root if the new one selects a different key. */
    public static final Method<CARequest, Nothing> CONFIGURATION_SET = new Method<>(
            "ConnectCA.ConfigurationSet",
            PermissionRules.of(require(OPERATOR, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            CARequestCodec.INSTANCE,
            new NothingCodec());

    private ConnectCaMethods() {}
}

package dev.praetor.protocol;

import dev.praetor.model.acl.ACLOIDCAuthURLRequest;
import dev.praetor.model.acl.ACLOIDCAuthURLRequestCodec;
import dev.praetor.model.acl.ACLOIDCAuthURLResponse;
import dev.praetor.model.acl.ACLOIDCAuthURLResponseCodec;
import dev.praetor.model.acl.ACLOIDCCallbackRequest;
import dev.praetor.model.acl.ACLOIDCCallbackRequestCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.OidcMethodName;
import dev.praetor.model.acl.OidcMethodNameCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The RPC methods of OIDC single sign-on. They need no token. */
public final class OidcMethods {

    /** Marks the errors of {@link #AUTH_URL} that the caller can correct. */
    public static final String INVALID_REQUEST = "Invalid OIDC login request: ";

    /** Lists the OIDC auth methods, sorted by name. */
    public static final Method<DCSpecificRequest, List<OidcMethodName>> LIST = new Method<>(
            "Praetor.OIDCMethods",
            PermissionRules.none(),
            RateClass.READ,
            Routing.openRead(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(OidcMethodNameCodec.INSTANCE));

    /** Starts a login, which the leader remembers until the callback. */
    public static final Method<ACLOIDCAuthURLRequest, ACLOIDCAuthURLResponse> AUTH_URL = new Method<>(
            "ACL.OIDCAuthURL",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(ACLOIDCAuthURLRequest::datacenter),
            ACLOIDCAuthURLRequestCodec.INSTANCE,
            ACLOIDCAuthURLResponseCodec.INSTANCE);

    /** Exchanges an authorization code for a token. */
    public static final Method<ACLOIDCCallbackRequest, ACLToken> CALLBACK = new Method<>(
            "ACL.OIDCCallback",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.openWrite(ACLOIDCCallbackRequest::datacenter),
            ACLOIDCCallbackRequestCodec.INSTANCE,
            ACLTokenCodec.INSTANCE);

    private OidcMethods() {}
}

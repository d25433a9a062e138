package dev.praetor.model.acl;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Completes an OIDC login. */
@GoStruct("ACLOIDCCallbackRequest")
public record ACLOIDCCallbackRequest(
        ACLOIDCCallbackParams auth,
        String datacenter,
        @Inline WriteRequest writeRequest) {}

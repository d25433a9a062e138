package dev.praetor.model.acl;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Starts an OIDC login. */
@GoStruct("ACLOIDCAuthURLRequest")
public record ACLOIDCAuthURLRequest(
        ACLOIDCAuthURLParams auth,
        String datacenter,
        @Inline WriteRequest writeRequest) {}

package dev.praetor.model.acl;

import dev.praetor.model.acl.rule.ACLAuthorizationRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** The result of a permission check. */
@GoStruct("ACLAuthorizationResponse")
public record ACLAuthorizationResponse(@Inline ACLAuthorizationRequest request, boolean allow) {}

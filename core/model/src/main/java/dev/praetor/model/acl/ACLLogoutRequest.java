package dev.praetor.model.acl;

import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Deletes the token that the request carries. */
@GoStruct("ACLLogoutRequest")
public record ACLLogoutRequest(String datacenter, @Inline WriteRequest writeRequest) {}

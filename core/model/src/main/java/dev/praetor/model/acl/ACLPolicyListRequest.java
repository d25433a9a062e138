package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Lists all policies. */
@GoStruct("ACLPolicyListRequest")
public record ACLPolicyListRequest(
        String datacenter, @Inline QueryOptions options) implements AddressedRead {}

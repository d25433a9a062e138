package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Reads a policy by ID or name. */
@GoStruct("ACLPolicyGetRequest")
public record ACLPolicyGetRequest(
        @Key("PolicyID") String policyId,
        String policyName,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}

package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Removes a policy. */
@GoStruct("ACLPolicyDeleteRequest")
public record ACLPolicyDeleteRequest(
        @Key("PolicyID") String policyId,
        String datacenter,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}

package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Creates or replaces a policy. */
@GoStruct("ACLPolicySetRequest")
public record ACLPolicySetRequest(
        ACLPolicy policy, String datacenter, @Inline WriteRequest writeRequest) implements AddressedWrite {}

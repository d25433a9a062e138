package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Removes a binding rule. */
@GoStruct("ACLBindingRuleDeleteRequest")
public record ACLBindingRuleDeleteRequest(
        @Key("BindingRuleID") String bindingRuleId,
        String datacenter,
        @Inline WriteRequest writeRequest) implements AddressedWrite {}

package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Key;

/** Reads a binding rule. */
@GoStruct("ACLBindingRuleGetRequest")
public record ACLBindingRuleGetRequest(
        @Key("BindingRuleID") String bindingRuleId,
        String datacenter,
        @Inline QueryOptions options) implements AddressedRead {}

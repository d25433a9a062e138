package dev.praetor.model.acl;

import dev.praetor.model.request.AddressedRead;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/**
 * Lists binding rules.
 *
 * @param authMethod restricts the list to this auth method; empty for all
 */
@GoStruct("ACLBindingRuleListRequest")
public record ACLBindingRuleListRequest(
        String authMethod, String datacenter, @Inline QueryOptions options) implements AddressedRead {}

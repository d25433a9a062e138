package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** The response to a binding rule lookup. */
@GoStruct("ACLBindingRuleResponse")
public record ACLBindingRuleResponse(
        @Nullable ACLBindingRule bindingRule, @Inline QueryMeta meta) {}

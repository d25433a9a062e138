package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list of binding rules. */
@GoStruct("ACLBindingRuleListResponse")
public record ACLBindingRuleListResponse(
        @Nullable List<ACLBindingRule> bindingRules, @Inline QueryMeta meta) {}

package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that deletes binding rules. */
@GoStruct("ACLBindingRuleBatchDeleteRequest")
public record ACLBindingRuleBatchDeleteRequest(
        @Key("BindingRuleIDs") @Nullable List<String> bindingRuleIds) {}

package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that writes binding rules. */
@GoStruct("ACLBindingRuleBatchSetRequest")
public record ACLBindingRuleBatchSetRequest(@Nullable List<ACLBindingRule> bindingRules) {}

package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that writes policies. */
@GoStruct("ACLPolicyBatchSetRequest")
public record ACLPolicyBatchSetRequest(@Nullable List<ACLPolicy> policies) {}

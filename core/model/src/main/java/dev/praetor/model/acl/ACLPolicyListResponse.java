package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All policies, without their rules. */
@GoStruct("ACLPolicyListResponse")
public record ACLPolicyListResponse(
        @Nullable List<ACLPolicyListStub> policies, @Inline QueryMeta meta) {}

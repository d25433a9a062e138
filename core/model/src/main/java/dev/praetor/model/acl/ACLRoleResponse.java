package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import org.jspecify.annotations.Nullable;

/** The response to a role lookup. */
@GoStruct("ACLRoleResponse")
public record ACLRoleResponse(
        @Nullable ACLRole role, @Inline QueryMeta meta) {}

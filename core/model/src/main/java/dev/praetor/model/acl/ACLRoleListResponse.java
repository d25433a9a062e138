package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list of roles. */
@GoStruct("ACLRoleListResponse")
public record ACLRoleListResponse(
        @Nullable List<ACLRole> roles, @Inline QueryMeta meta) {}

package dev.praetor.model.acl;

import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to a batch read of roles. */
@GoStruct("ACLRoleBatchResponse")
public record ACLRoleBatchResponse(
        @Nullable List<ACLRole> roles, @Inline QueryMeta meta) {}

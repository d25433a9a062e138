package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Raft command that writes roles.
 *
 * @param allowMissingLinks whether to accept links to policies that do not exist yet
 */
@GoStruct("ACLRoleBatchSetRequest")
public record ACLRoleBatchSetRequest(@Nullable List<ACLRole> roles, boolean allowMissingLinks) {}

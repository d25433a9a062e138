package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Raft command that deletes roles. */
@GoStruct("ACLRoleBatchDeleteRequest")
public record ACLRoleBatchDeleteRequest(
        @Key("RoleIDs") @Nullable List<String> roleIds) {}

package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Unsigned;
import java.time.Instant;

/** The status of ACL replication from the primary datacenter. */
@GoStruct("ACLReplicationStatus")
public record ACLReplicationStatus(
        boolean enabled,
        boolean running,
        String sourceDatacenter,
        @GoType("structs.ACLReplicationType") String replicationType,
        @Unsigned long replicatedIndex,
        @Unsigned long replicatedRoleIndex,
        @Unsigned long replicatedTokenIndex,
        Instant lastSuccess,
        Instant lastError,
        String lastErrorMessage) {}

package dev.praetor.model.recovery;

import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/**
 * A server's report on itself, for recovery and {@code doctor}.
 *
 * @param id its node ID, because another server may have taken over its address
 * @param version Praetor's own version
 * @param wallMillis its clock, in milliseconds since the epoch
 * @param diskFree the usable bytes on the file system of its data directory
 * @param diskTotal the size of that file system in bytes; 0 if it has none or the size is unknown
 * @param gcPauseMillis its longest recent GC pause
 * @param electionTimeoutMillis 0 if it has no election timeout, or its release does not report GC pauses
 * @param backup null while the server starts, or if its release does not share schedules
 * @param appliedIndex the last Raft entry that it has applied; 0 if its release does not report that
 * @param storage null if its release does not report it
 */
@GoStruct("ServerStatus")
public record ServerStatus(
        @Key("ID") String id,
        String node,
        boolean readReplica,
        RaftPosition raft,
        String version,
        long wallMillis,
        long diskFree,
        long diskTotal,
        long gcPauseMillis,
        long electionTimeoutMillis,
        @Nullable BackupReadiness backup,
        long appliedIndex,
        @Nullable StorageReport storage) {}

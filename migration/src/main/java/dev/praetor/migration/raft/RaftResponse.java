package dev.praetor.migration.raft;

/**
 * The response to AppendEntries or InstallSnapshot.
 *
 * @param term the receiver's term after the request
 * @param lastLog the receiver's last index before the request; 0 for InstallSnapshot
 */
public record RaftResponse(long term, boolean success, long lastLog) {}

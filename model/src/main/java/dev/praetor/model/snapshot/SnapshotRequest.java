package dev.praetor.model.snapshot;

import dev.praetor.model.wire.GoStruct;

/**
 * Asks a server to save or restore a snapshot (wire-rpc.md section 8).
 *
 * @param datacenter empty for that of the receiving server
 * @param token the caller's token
 * @param allowStale whether any server may save its own state
 * @param op {@link #SAVE} or {@link #RESTORE}
 */
@GoStruct("SnapshotRequest")
public record SnapshotRequest(String datacenter, String token, boolean allowStale, int op) {

    public static final int SAVE = 0;
    public static final int RESTORE = 1;

    /** Omits the token. */
    @Override
    public String toString() {
        return "SnapshotRequest[datacenter=" + datacenter + ", allowStale=" + allowStale + ", op=" + op + "]";
    }
}

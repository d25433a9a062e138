package dev.praetor.model.snapshot;

import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import org.jspecify.annotations.Nullable;

/**
 * Asks a server to save or restore a snapshot (wire-rpc.md section 8).
 *
 * @param datacenter empty for that of the receiving server
 * @param token the caller's token
 * @param allowStale whether any server may save its own state
 * @param op {@link #SAVE} or {@link #RESTORE}
 * @param client the address that history attributes a restore to; null if unknown
 * @param skipUnknown true if a restore drops the data that Praetor does not know, and otherwise null
 */
@GoStruct("SnapshotRequest")
public record SnapshotRequest(
        String datacenter,
        String token,
        boolean allowStale,
        int op,
        @Addition @Key("PraetorClient") @Nullable String client,
        @Addition @Key("PraetorNode") @Nullable String node,
        @Addition @Key("PraetorSkipUnknown") @Nullable Boolean skipUnknown) {

    public static final int SAVE = 0;
    public static final int RESTORE = 1;

    public SnapshotRequest(String datacenter, String token, boolean allowStale, int op) {
        this(datacenter, token, allowStale, op, null, null, null);
    }

    /** Returns a copy for a restore from the given origin. */
    public SnapshotRequest from(WriteOrigin origin) {
        return new SnapshotRequest(datacenter, token, allowStale, op, origin.address(), origin.node(), skipUnknown);
    }

    public SnapshotRequest skippingUnknown(boolean skip) {
        return new SnapshotRequest(datacenter, token, allowStale, op, client, node, skip ? true : null);
    }

    public boolean skipsUnknown() {
        return Boolean.TRUE.equals(skipUnknown);
    }

    public WriteOrigin origin() {
        return WriteOrigin.reported(client, node);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "SnapshotRequest[datacenter=" + datacenter + ", allowStale=" + allowStale + ", op=" + op + "]";
    }
}

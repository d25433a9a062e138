package dev.praetor.protocol.snapshot;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.snapshot.SkippedData;
import dev.praetor.model.snapshot.SnapshotRequest;
import java.io.InputStream;
import java.util.List;

/**
 * Saves and restores snapshots of the whole state (wire-rpc.md section 8). A request may be handled locally or
 * forwarded, transparently to the caller. Thread-safe and non-blocking. Failures are
 * {@link dev.praetor.protocol.RpcException}s with Consul's messages.
 */
public interface SnapshotService {

    /** Takes a point-in-time snapshot. Its archive is generated while it is sent. */
    Reply<SavedSnapshot> save(SnapshotRequest request);

    /**
     * Atomically replaces the whole state with a snapshot.
     *
     * @param archive read to its end, or until it is rejected, by a service thread that may block on it; closed by the
     *     service
     */
    Reply<Restored> restore(SnapshotRequest request, InputStream archive);

    /**
     * The state was replaced.
     *
     * @param skipped the snapshot's data that Praetor does not know, and dropped
     * @param warning names the restored objects that need attention, on one line of ASCII; usually empty
     */
    record Restored(List<SkippedData> skipped, String warning) {}
}

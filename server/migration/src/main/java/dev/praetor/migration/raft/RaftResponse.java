package dev.praetor.migration.raft;

import java.io.IOException;

/**
 * The response to AppendEntries or InstallSnapshot.
 *
 * @param term the receiver's term after the request
 * @param lastLog the receiver's last index before the request; 0 for InstallSnapshot
 */
public record RaftResponse(long term, boolean success, long lastLog) {
    /** Returns this response, or throws if it is a rejection. */
    public RaftResponse requireSuccess() throws IOException {
        if (!success) {
            throw new IOException("rejected in term " + term);
        }
        return this;
    }
}

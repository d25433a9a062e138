package dev.praetor.server.leader;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.state.Staging;
import dev.praetor.state.modules.MessageType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts a snapshot restore that a previous leader did not finish. The client has already received an error, and the
 * staged data would otherwise stay in every server's memory.
 */
public final class StaleRestore implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.snapshot");

    private final Consensus consensus;
    private final LeaderWrites writes;

    public StaleRestore(Consensus consensus) {
        this.consensus = consensus;
        this.writes = new LeaderWrites(consensus);
    }

    @Override
    public void start(long term) {
        Staging staging = consensus.snapshot().staging();
        if (staging == null) {
            return;
        }
        LOG.info("aborting a snapshot restore that a previous leader did not finish");
        RestoreRequest abort = new RestoreRequest(staging.id(), RestoreRequest.ABORT, 0, null);
        writes.write(term, MessageType.RESTORE, abort, LOG, "failed to abort snapshot restore", _ -> {});
    }

    @Override
    public void restored(long term) {}

    @Override
    public void stop() {}
}

package dev.praetor.server.endpoint.join;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderWrites;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the tokens of removed nodes after a restore. It also runs after an election, in case the previous leader did
 * not finish. Servers reject these tokens in the meantime.
 */
record OrphanedTokenReaper(Consensus consensus) implements LeaderTask {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.acl");

    private static final int MAX_BATCH_SIZE = 4096;

    @Override
    public void start(long term) {
        StateSnapshot state = consensus.snapshot();
        if (JoinTables.authority(state) == null) {
            return;
        }
        state.table(AclTables.TOKENS).rows().prefix(new byte[0]).toList().stream()
                .filter(token -> NodeTokens.isOrphaned(state, token))
                .map(ACLToken::accessorId)
                .gather(Gatherers.windowFixed(MAX_BATCH_SIZE))
                .forEach(accessors -> delete(term, accessors));
    }

    private void delete(long term, List<String> accessors) {
        LOG.atInfo().addKeyValue("count", accessors.size()).log("deleting restored tokens of removed nodes");
        new LeaderWrites(consensus)
                .write(
                        term,
                        MessageType.ACL_TOKEN_DELETE,
                        new ACLTokenBatchDeleteRequest(accessors),
                        LOG,
                        "failed to delete the tokens of removed nodes",
                        _ -> {});
    }

    @Override
    public void stop() {
        // Nothing to stop.
    }
}

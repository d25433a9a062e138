package dev.praetor.server.leader;

import dev.praetor.base.reply.Outcome;
import dev.praetor.consensus.Consensus;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes departed servers from the Raft configuration. Thread-safe.
 *
 * @param consensus the Raft node of this server, the leader
 * @param self this server's node ID, which is never removed
 */
public record PeerRemoval(Consensus consensus, String self) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.autopilot");

    /**
     * Removes a server if it is still a peer.
     *
     * @param done called on any thread with true when finished, or false if the caller should retry
     */
    public void remove(String id, Consumer<Boolean> done) {
        if (id.isEmpty() || id.equals(self) || !isMember(id)) {
            done.accept(true);
            return;
        }
        LOG.atDebug().addKeyValue("id", id).log("removing server by ID");
        consensus.removeMember(id).whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<Void>(Throwable cause)) {
                LOG.atError()
                        .addKeyValue("id", id)
                        .addKeyValue("error", String.valueOf(cause.getMessage()))
                        .log("failed to remove raft peer");
                done.accept(false);
                return;
            }
            LOG.atInfo().addKeyValue("id", id).log("removed server");
            done.accept(true);
        });
    }

    boolean isMember(String id) {
        return consensus.members().stream().anyMatch(member -> member.id().equals(id));
    }
}

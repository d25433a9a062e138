package dev.praetor.server.route;

import dev.praetor.consensus.Consensus;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.rpc.select.Destination;
import dev.praetor.server.cluster.ServerLinks;

/**
 * Finds the leader when it is another server. Thread-safe.
 *
 * @param self this server's node ID
 */
public record RemoteLeader(Consensus consensus, String self, ServerLinks.Directory servers) implements Destination {

    @Override
    public ServerAddress server() {
        String id = consensus.leadership().leaderId();
        ServerAddress leader = id.isEmpty() || id.equals(self) ? null : servers.server(id);
        if (leader == null) {
            throw new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER);
        }
        return leader;
    }
}

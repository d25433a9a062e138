package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a node that has joined.
 *
 * @param certificate the node's certificate followed by the CA's, as PEM
 * @param gossipKey empty for a node without gossip
 * @param retryJoin the servers' gossip addresses, or their RPC addresses for a node without gossip
 */
@GoStruct("JoinResponse")
public record JoinResponse(
        boolean server,
        String certificate,
        String gossipKey,
        String agentToken,
        @Nullable List<String> retryJoin) {

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "JoinResponse[server=" + server + "]";
    }
}

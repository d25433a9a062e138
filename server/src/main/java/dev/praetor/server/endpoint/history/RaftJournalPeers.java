package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.journal.JournalPeers;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the other members of the Raft configuration on their server ports.
 *
 * @param links null for a standalone server
 */
record RaftJournalPeers(
        String self, Consensus consensus, @Nullable ServerLinks links) implements JournalPeers {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Override
    public List<String> ids() {
        return consensus.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(self))
                .toList();
    }

    @Override
    public <R> Reply<R> call(String id, Method<JournalCopyRequest, R> method, JournalCopyRequest request) {
        ServerAddress address =
                links == null || !ids().contains(id) ? null : links.servers().server(id);
        if (links == null || address == null) {
            return Reply.failed(new RpcException("no Raft peer with this ID is reachable"));
        }
        return new PeerClient(links.calls()).call(address, method, request, TIMEOUT);
    }

    /** Right after a snapshot is installed, Raft may not know any members yet. */
    @Override
    public boolean isAlone() {
        List<Member> members = consensus.members();
        return members.size() == 1 && members.getFirst().id().equals(self);
    }
}

package dev.praetor.server.endpoint.history;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.journal.JournalPeers;
import dev.praetor.server.route.PeerCalls;
import java.time.Duration;
import java.util.List;

/**
 * Reaches the other members of the Raft configuration on their server ports.
 */
record RaftJournalPeers(String self, Consensus consensus, PeerCalls calls) implements JournalPeers {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Override
    public List<String> ids() {
        return consensus.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(self))
                .toList();
    }

    @Override
    public Reply<JournalCopy> copy(String id, JournalCopyRequest request) {
        return ids().contains(id)
                ? calls.call(id, HistoryMethods.COPY, request, TIMEOUT)
                : Reply.failed(new RpcException("no Raft peer with this ID is reachable"));
    }

    @Override
    public Reply<Boolean> confirm(JournalCopyRequest request) {
        return ids().contains(request.sender())
                ? calls.confirm(HistoryMethods.CONFIRM_COPY, request, TIMEOUT)
                : Reply.of(false);
    }

    /** Right after a snapshot is installed, Raft may not know any members yet. */
    @Override
    public boolean isAlone() {
        List<Member> members = consensus.members();
        return members.size() == 1 && members.getFirst().id().equals(self);
    }
}

package dev.praetor.server.join;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.ShellWord;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.recovery.Quorum;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Names;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prevents the revocation of a voter that the quorum depends on. Gossip can report a server as failed while Raft still
 * reaches it. Also protects an agent that {@linkplain RenamedMembers runs under another name}. Thread-safe.
 */
public record QuorumGuard(ServerContext context) {
    /** Returns why a node must not be removed or replaced now, or null. */
    public @Nullable String objection(String node) {
        StateSnapshot state = context.consensus().snapshot();
        EnrolledNode enrolled = JoinTables.node(state, node);
        List<Member> renamed = enrolled == null
                ? List.of()
                : RenamedMembers.of(enrolled, context.pools().lan().members());
        for (Member member : renamed) {
            String objection = member.status() == MemberStatus.ALIVE
                    ? "the live member " + GoQuote.quote(member.name()) + " appears to use the certificate of "
                            + GoQuote.quote(node) + "; stop that agent first, or run force-leave without -prune"
                    : quorumObjection(member.name());
            if (objection != null) {
                return objection;
            }
        }
        return quorumObjection(node);
    }

    private @Nullable String quorumObjection(String node) {
        List<String> ids = context.consensus().members().stream()
                .filter(peer -> peer.voter())
                .map(peer -> peer.id())
                .toList();
        Optional<String> own = ids.stream()
                .filter(id -> Names.same(context.nodeNames().apply(id), node))
                .findFirst();
        if (own.isEmpty()) {
            return null;
        }
        List<String> voters = ids.stream().map(context.nodeNames()).toList();
        List<String> others = context.pools().lan().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE && !Names.same(member.name(), node))
                .map(member -> member.name())
                .toList();
        return Quorum.of(voters).isMetBy(others)
                ? null
                : "the quorum depends on server " + GoQuote.quote(node)
                        + "; first remove it with: praetor operator raft remove-peer -id=" + ShellWord.of(own.get());
    }
}

package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.model.catalog.Node;
import dev.praetor.server.settings.ServerSettings;
import dev.praetor.state.catalog.CatalogReads;
import java.util.function.UnaryOperator;

/** Resolves a Raft peer's ID to its node name, using this server's own name, gossip or the catalog. */
record NodeNames(Consensus consensus, Pool lan, ServerSettings self) implements UnaryOperator<String> {

    @Override
    public String apply(String id) {
        if (id.equals(self.nodeId())) {
            return self.nodeName();
        }
        // After a rename, gossip also lists the old name with this ID.
        String departed = null;
        for (Member member : lan.members()) {
            if (member.tag("id").equals(id)) {
                if (member.status() == MemberStatus.ALIVE) {
                    return member.name();
                }
                departed = member.name();
            }
        }
        if (departed != null) {
            return departed;
        }
        Node node = CatalogReads.nodeById(consensus.snapshot(), id);
        return node == null ? "(unknown)" : node.node();
    }
}

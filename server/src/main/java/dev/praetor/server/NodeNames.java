package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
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
        for (Member member : lan.members()) {
            if (member.tag("id").equals(id)) {
                return member.name();
            }
        }
        Node node = CatalogReads.nodeById(consensus.snapshot(), id);
        return node == null ? "(unknown)" : node.node();
    }
}

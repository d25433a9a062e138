package dev.praetor.server.cleanup;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.NoGossipTag;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.events.EventBroadcast;
import dev.praetor.state.catalog.CatalogReads;
import java.nio.charset.StandardCharsets;

/**
 * Tells a client agent to sync when it joins and is missing from the catalog. An agent that was only suspended does
 * not know that it was removed, and would wait for its next periodic sync. Runs on the pool's thread, and must see each
 * event before member reconciliation registers the node. An agent without gossip learns of its return from its
 * heartbeat's response.
 */
record ReturningClients(NodeCleanup cleanup, Consensus consensus, EventBroadcast events) implements PoolListener {

    @Override
    public void member(MemberEvent event) {
        Member member = event.member();
        if (cleanup.enabled()
                && event.kind() == MemberEvent.Kind.JOINED
                && NodeCleanup.isClient(member)
                && PraetorTag.isSet(member)
                && !NoGossipTag.isSet(member)
                && consensus.leadership().leading()
                && CatalogReads.node(consensus.snapshot(), member.name()) == null) {
            events.send(EventNames.REMOVAL, member.name().getBytes(StandardCharsets.UTF_8))
                    .whenDone(_ -> {});
        }
    }

    @Override
    public void event(UserEvent event) {}
}

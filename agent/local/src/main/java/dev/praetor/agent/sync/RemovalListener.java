package dev.praetor.agent.sync;

import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.protocol.event.EventNames;
import java.nio.charset.StandardCharsets;

/**
 * Listens for gossip that one of this node's services was removed. Only the servers say which, so gossip alone cannot
 * remove anything.
 *
 * @param onRemoval runs on the pool's thread and must not block
 */
public record RemovalListener(String node, Runnable onRemoval) implements PoolListener {

    @Override
    public void member(MemberEvent event) {}

    @Override
    public void event(UserEvent event) {
        if (event.name().equals(EventNames.REMOVAL)
                && new String(event.payload(), StandardCharsets.UTF_8).equalsIgnoreCase(node)) {
            onRemoval.run();
        }
    }
}

package dev.praetor.server.events;

import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.protocol.event.EventReceiver;

/** Passes a pool's user events to a receiver. */
public record PoolEvents(EventReceiver receiver) implements PoolListener {

    @Override
    public void member(MemberEvent event) {}

    @Override
    public void event(UserEvent event) {
        receiver.deliver(event.time(), event.name(), event.payload());
    }
}

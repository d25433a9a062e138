package dev.praetor.protocol.event;

import dev.praetor.model.wire.Unsigned;

/** Receives every broadcast message in the datacenter, regardless of transport. */
public interface EventReceiver {

    /**
     * Delivers a message. Calls are sequential and must not block. Messages may be duplicated or arrive out of order.
     *
     * @param time the send time on the datacenter's Lamport clock
     * @param payload must not be modified
     */
    void deliver(@Unsigned long time, String name, byte[] payload);
}

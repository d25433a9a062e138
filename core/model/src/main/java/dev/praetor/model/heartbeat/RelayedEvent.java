package dev.praetor.model.heartbeat;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;

/**
 * A gossip event that a server passes on to an agent without gossip.
 *
 * @param time the event's Lamport time, which is the same on every server
 */
@GoStruct("RelayedEvent")
public record RelayedEvent(
        String name, Bytes payload, @Unsigned long time) {}

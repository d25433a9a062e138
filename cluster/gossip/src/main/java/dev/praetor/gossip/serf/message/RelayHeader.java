package dev.praetor.gossip.serf.message;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The destination of the relayed message that follows.
 *
 * @param address the destination address
 * @param name the destination member's name
 */
@GoStruct("serf.relayHeader")
public record RelayHeader(
        @Key("DestAddr") RelayAddress address,
        @Key("DestName") String name) {}

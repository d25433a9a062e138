package dev.praetor.model.heartbeat;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import java.time.Duration;

/**
 * A heartbeat.
 *
 * @param leaving whether the agent is leaving the cluster
 * @param serversHash the hash of the server list that the agent has
 * @param cursor from the last response. If another server sent that, the receiver responds without waiting
 * @param lookback how old an event may be that such a receiver sends, because the agent may have missed it
 */
@GoStruct("HeartbeatRequest")
public record HeartbeatRequest(
        String datacenter,
        AgentDetails agent,
        boolean leaving,
        long serversHash,
        EventCursor cursor,
        Duration lookback,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {}

package dev.praetor.model.heartbeat;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * A heartbeat.
 *
 * @param leaving whether the agent is leaving the cluster
 * @param serversHash the hash of the server list that the agent has
 * @param cursor from the last response. If another server sent that, the receiver responds without waiting
 * @param lookback how old an event may be that such a receiver sends, because the agent may have missed it
 * @param processSecret a random value that identifies the agent's process
 * @param admittedIndex the status index of the last response that admitted this process, or 0
 * @param voucher from the last response
 */
@GoStruct("HeartbeatRequest")
public record HeartbeatRequest(
        String datacenter,
        AgentDetails agent,
        boolean leaving,
        long serversHash,
        EventCursor cursor,
        Duration lookback,
        String processSecret,
        @Unsigned long admittedIndex,
        String voucher,
        @Inline WriteRequest writeRequest)
        implements AddressedWrite {

    @Override
    public String toString() {
        return "HeartbeatRequest[" + agent + ", leaving=" + leaving + "]";
    }
}

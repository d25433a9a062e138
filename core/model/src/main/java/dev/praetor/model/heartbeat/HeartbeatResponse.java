package dev.praetor.model.heartbeat;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a heartbeat.
 *
 * @param status the agent's stored {@link HeartbeatAgent#status}
 * @param statusIndex the index at which that was stored
 * @param cutOff whether the server cannot report to a leader, so that the heartbeat may not count
 * @param timeout the cluster's {@code heartbeat_timeout}
 * @param members the approximate number of agents in the datacenter
 * @param servers null if the agent already has the list with this hash
 * @param pending whether the servers have yet to check that no other process sends this agent's heartbeats
 * @param tokenError why the heartbeat's token is rejected although the heartbeat counts; otherwise empty
 * @param tokenGrace how much longer heartbeats with a rejected token count
 * @param voucher shows any server of the datacenter that this process's token was verified; may be empty
 */
@GoStruct("HeartbeatResponse")
public record HeartbeatResponse(
        int status,
        @Unsigned long statusIndex,
        boolean cutOff,
        Duration timeout,
        int members,
        long serversHash,
        @Nullable List<AdvertisedServer> servers,
        EventCursor cursor,
        @Nullable List<RelayedEvent> events,
        boolean pending,
        String tokenError,
        Duration tokenGrace,
        String voucher) {

    /** Returns whether the leader tracks the agent, and the receiver is the process that holds its node. */
    public boolean admits() {
        return status == HeartbeatAgent.ALIVE && !pending;
    }
}

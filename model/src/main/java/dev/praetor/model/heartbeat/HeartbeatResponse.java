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
        @Nullable List<RelayedEvent> events) {}

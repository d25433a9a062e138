package dev.praetor.model.operator;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a server.
 *
 * @param nodeStatus the name of its gossip status
 * @param meta its node metadata
 * @param nodeType {@code voter}, {@code read-replica}, {@code zone-voter}, {@code zone-extra-voter} or
 *     {@code zone-standby}
 */
@GoStruct(value = "autopilot.Server", nilFields = "Ext")
public record AutopilotServer(
        @Key("ID") String id,
        String name,
        String address,
        String nodeStatus,
        String version,
        @Nullable Map<String, String> meta,
        int raftVersion,
        boolean isLeader,
        String nodeType) {}

package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * A Consul server and the end of its Raft log.
 *
 * @param address its server port, as {@code ip:port}
 */
@GoStruct("ConsulServerLog")
public record ConsulServerLog(String id, String name, String address, long lastIndex, long lastTerm) {}

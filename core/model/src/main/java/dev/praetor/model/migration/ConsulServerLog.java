package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * A Consul server and the end of its Raft log.
 *
 * @param address its server port, as {@code ip:port}
 * @param lastTerm the term of its last entry. In {@code active}, the highest term that its log can end in while it is
 *     not sealed
 */
@GoStruct("ConsulServerLog")
public record ConsulServerLog(String id, String name, String address, long lastIndex, long lastTerm) {
    public ConsulServerLog withLastTerm(long term) {
        return new ConsulServerLog(id, name, address, lastIndex, term);
    }
}

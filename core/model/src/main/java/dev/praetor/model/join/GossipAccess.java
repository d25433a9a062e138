package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server's response to an enrolled agent that is looking for the LAN pool.
 *
 * @param keys the server's gossip keys in Base64, the primary key first
 * @param address the server's gossip address
 * @param quorum whether the server gossips with a majority of the voters
 * @param lastIndex the index of the server's last log entry
 */
@GoStruct("GossipAccess")
public record GossipAccess(
        @Nullable List<String> keys, String address, boolean quorum, boolean leader, long lastIndex) {

    /** Omits the keys. */
    @Override
    public String toString() {
        return "GossipAccess[address=" + address + "]";
    }
}

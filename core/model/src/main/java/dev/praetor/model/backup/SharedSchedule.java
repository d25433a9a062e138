package dev.praetor.model.backup;

import dev.praetor.model.wire.GoStruct;

/**
 * A server's snapshot schedule, as stored outside the cluster settings.
 *
 * @param server the node ID of the server whose configuration has the schedule
 * @param settings its {@code snapshot_agent} block as JSON, with any storage credentials; empty for no schedule
 */
@GoStruct("SharedSchedule")
public record SharedSchedule(String server, String settings) {

    /** Omits the settings. */
    @Override
    public String toString() {
        return "SharedSchedule[server=" + server + "]";
    }
}

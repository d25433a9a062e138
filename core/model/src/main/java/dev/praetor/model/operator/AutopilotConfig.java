package dev.praetor.model.operator;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.GoType;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * Autopilot settings (http-api.md row 119). The last two control Consul Enterprise features and have no effect.
 *
 * @param cleanupDeadServers whether failed servers are removed
 * @param lastContactThreshold how long a healthy server may go without contact from the leader
 * @param maxTrailingLogs how many entries a healthy server may trail the leader
 * @param minQuorum the minimum number of servers to keep, including failed ones; 0 for no minimum
 * @param serverStabilizationTime how long a new server must be healthy before it becomes a voter
 * @param redundancyZoneTag the node metadata key that names the zone of a server; empty disables zones
 */
@GoStruct("api.AutopilotConfiguration")
public record AutopilotConfig(
        boolean cleanupDeadServers,
        @GoType("api.ReadableDuration") @DurationString Duration lastContactThreshold,
        @Unsigned long maxTrailingLogs,
        @GoType("uint") @Unsigned long minQuorum,
        @GoType("api.ReadableDuration") @DurationString Duration serverStabilizationTime,
        String redundancyZoneTag,
        boolean disableUpgradeMigration,
        String upgradeVersionTag,
        @Inline(inGo = false) RaftIndex raftIndex) {

    /** The default settings (config.md, autopilot). */
    public static final AutopilotConfig DEFAULT = new AutopilotConfig(
            true, Duration.ofMillis(200), 250, 0, Duration.ofSeconds(10), "", false, "", new RaftIndex(0, 0));

    /** Returns a copy with the given indexes. */
    public AutopilotConfig withRaftIndex(RaftIndex index) {
        return AutopilotConfigBuilder.from(this).raftIndex(index).build();
    }
}

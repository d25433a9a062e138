package dev.praetor.agent.config;

import dev.praetor.agent.config.key.GossipKeys;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.base.go.GoDuration;
import dev.praetor.model.heartbeat.HeartbeatTimings;
import java.time.Duration;

/** Reads and validates the settings for client agents without gossip. Pure. */
public final class HeartbeatConfig {

    private HeartbeatConfig() {}

    public static HeartbeatTimings timings(Settings settings) {
        return new HeartbeatTimings(settings.get(ServerKeys.HEARTBEAT_TIMEOUT));
    }

    /** Returns whether the agent has a network coordinate, which it measures through gossip. */
    public static boolean hasCoordinate(Settings settings) {
        return settings.get(GossipKeys.LAN_ENABLED) && !settings.get(GossipKeys.DISABLE_COORDINATES);
    }

    /** @throws ConfigException if a value does not suit a server */
    static void validate(Settings settings) throws ConfigException {
        if (!settings.get(GossipKeys.LAN_ENABLED)) {
            throw new ConfigException(GossipKeys.LAN_ENABLED
                    + " can be false only on client agents, because servers find each other through gossip");
        }
        Duration timeout = settings.get(ServerKeys.HEARTBEAT_TIMEOUT);
        if (timeout.compareTo(HeartbeatTimings.MIN_TIMEOUT) < 0
                || timeout.compareTo(HeartbeatTimings.MAX_TIMEOUT) > 0) {
            throw new ConfigException(
                    ServerKeys.HEARTBEAT_TIMEOUT + " must be from " + GoDuration.format(HeartbeatTimings.MIN_TIMEOUT)
                            + " to " + GoDuration.format(HeartbeatTimings.MAX_TIMEOUT) + ", but is "
                            + settings.asWritten(ServerKeys.HEARTBEAT_TIMEOUT));
        }
    }
}

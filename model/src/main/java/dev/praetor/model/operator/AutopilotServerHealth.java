package dev.praetor.model.operator;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;

/**
 * The health of a server.
 *
 * @param serfStatus the numeric gossip status
 * @param lastContact the time since contact with the leader
 * @param stableSince when its health last changed, encoded by {@link dev.praetor.model.wire.GoTime}
 */
@GoStruct("AutopilotServerHealth")
public record AutopilotServerHealth(
        @Key("ID") String id,
        String name,
        String address,
        int serfStatus,
        String version,
        boolean leader,
        Duration lastContact,
        @Unsigned long lastTerm,
        @Unsigned long lastIndex,
        boolean healthy,
        boolean voter,
        Bytes stableSince) {}

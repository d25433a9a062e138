package dev.praetor.model.operator;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.Unsigned;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health of a server.
 *
 * @param serfStatus the numeric gossip status
 * @param lastContact the time since contact with the leader
 * @param stableSince when its health last changed, encoded by {@link dev.praetor.model.wire.GoTime}
 * @param missingFeatures the features in use that it does not support, or {@code null} if there are none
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
        Bytes stableSince,
        @Addition @Nullable List<String> missingFeatures) {}

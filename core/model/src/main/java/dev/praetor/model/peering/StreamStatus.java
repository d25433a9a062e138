package dev.praetor.model.peering;

import dev.praetor.model.wire.GoStruct;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The activity of a peering's stream, which only the leader knows. */
@GoStruct("api.PeeringStreamStatus")
public record StreamStatus(
        @Nullable List<String> importedServices,
        @Nullable List<String> exportedServices,
        @Nullable Instant lastHeartbeat,
        @Nullable Instant lastReceive,
        @Nullable Instant lastSend) {}

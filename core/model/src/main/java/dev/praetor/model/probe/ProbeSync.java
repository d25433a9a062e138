package dev.praetor.model.probe;

import dev.praetor.model.wire.GoStruct;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The leader's settings, and the changes to a server's checks since the previous sync. */
@GoStruct("ProbeSync")
public record ProbeSync(
        ProbeSession session,
        @Nullable List<String> checkCidrs,
        Duration updateInterval,
        int outputMaxSize,
        @Nullable List<ProbeOrder> start,
        @Nullable List<ProbeStop> stop) {}

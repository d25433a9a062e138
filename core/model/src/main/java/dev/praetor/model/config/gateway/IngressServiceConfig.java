package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/** An ingress gateway's default limits per upstream service. */
@GoStruct("IngressServiceConfig")
public record IngressServiceConfig(
        @Unsigned long maxConnections,
        @Unsigned long maxPendingRequests,
        @Unsigned long maxConcurrentRequests,
        @OmitEmpty @Nullable PassiveHealthCheck passiveHealthCheck) {}

package dev.praetor.model.config.gateway;

import dev.praetor.model.config.entry.HTTPHeaderModifiers;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A service behind an ingress listener.
 *
 * @param name {@code *} for all services that use the listener's protocol
 * @param hosts the host names routed to the service
 */
@GoStruct("IngressService")
public record IngressService(
        String name,
        @Nullable List<String> hosts,
        @Key("TLS") @OmitEmpty @Nullable GatewayServiceTLSConfig tls,
        @OmitEmpty @Nullable HTTPHeaderModifiers requestHeaders,
        @OmitEmpty @Nullable HTTPHeaderModifiers responseHeaders,
        @OmitEmpty @Unsigned long maxConnections,
        @OmitEmpty @Unsigned long maxPendingRequests,
        @OmitEmpty @Unsigned long maxConcurrentRequests,
        @OmitEmpty @Nullable PassiveHealthCheck passiveHealthCheck,
        @OmitEmpty @Nullable Map<String, String> meta) {}

package dev.praetor.envoy.outbound;

import dev.praetor.model.catalog.Upstream;
import dev.praetor.model.central.EscapeHatch;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.UpstreamConfig;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.entry.UpstreamLimitsCodec;
import dev.praetor.model.wire.JsonException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of an upstream, apart from its destination and local address. Absent values are empty or zero.
 *
 * @param balance the value of {@code balance_outbound_connections}
 */
public record UpstreamSettings(
        String protocol,
        Duration connectTimeout,
        String meshGatewayMode,
        @Nullable UpstreamLimits limits,
        @Nullable PassiveHealthCheck passiveHealthCheck,
        String balance,
        String listenerJson,
        String clusterJson) {

    public static UpstreamSettings defaults(String protocol, String meshGatewayMode) {
        return new UpstreamSettings(protocol, Duration.ZERO, meshGatewayMode, null, null, "", "", "");
    }

    public static UpstreamSettings limitedBy(@Nullable UpstreamLimits limits, @Nullable PassiveHealthCheck check) {
        return new UpstreamSettings("", Duration.ZERO, "", limits, check, "", "", "");
    }

    @Nullable
    PassiveHealthCheck effectiveHealthCheck() {
        return passiveHealthCheck == null && limits != null ? limits.passiveHealthCheck() : passiveHealthCheck;
    }

    /** Reads an upstream's free-form {@code Config}. A key with an invalid value is reported and ignored. */
    static UpstreamSettings of(Upstream upstream, Consumer<String> warnings) {
        Map<String, Object> valid = new HashMap<>();
        Objects.requireNonNullElse(upstream.config(), Map.<String, Object>of()).forEach((key, value) -> {
            try {
                requireNonNegative(EscapeHatch.decodeUpstream(Collections.singletonMap(key, value)));
                valid.put(key, value);
            } catch (JsonException | IllegalArgumentException e) {
                warnings.accept("ignoring the config key " + key + ": " + reason(key, e));
            }
        });
        UpstreamConfig config = EscapeHatch.decodeUpstream(valid);
        return new UpstreamSettings(
                config.protocol().toLowerCase(Locale.ROOT),
                Duration.ofMillis(config.connectTimeoutMs()),
                upstream.meshGateway().mode(),
                config.limits(),
                config.passiveHealthCheck(),
                config.balanceOutboundConnections(),
                config.envoyListenerJson(),
                config.envoyClusterJson());
    }

    /** The decoder's message shows the value, and an escape hatch may contain a private key. */
    private static String reason(String key, RuntimeException e) {
        return key.toLowerCase(Locale.ROOT).endsWith("json")
                ? "expected a string"
                : String.valueOf(e.getMessage()).replaceAll("\\s*\n\\* ", " ");
    }

    private static void requireNonNegative(UpstreamConfig config) {
        UpstreamLimits limits = Objects.requireNonNullElse(config.limits(), UpstreamLimitsCodec.INSTANCE.zero());
        for (Integer value : Arrays.asList(
                config.connectTimeoutMs(),
                limits.maxConnections(),
                limits.maxPendingRequests(),
                limits.maxConcurrentRequests())) {
            if (value != null && value < 0) {
                throw new IllegalArgumentException(value + " is negative");
            }
        }
    }
}

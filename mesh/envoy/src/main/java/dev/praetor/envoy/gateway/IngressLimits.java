package dev.praetor.envoy.gateway;

import dev.praetor.envoy.outbound.UpstreamSettings;
import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.PassiveHealthCheckCodec;
import dev.praetor.model.config.entry.UpstreamLimits;
import dev.praetor.model.config.entry.UpstreamLimitsCodec;
import dev.praetor.model.config.gateway.IngressService;
import dev.praetor.model.config.gateway.IngressServiceConfig;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Merges the limits and the passive health check of an ingress service with the gateway's defaults. */
final class IngressLimits {
    private static final IngressServiceConfig NO_DEFAULTS = new IngressServiceConfig(0, 0, 0, null);
    private static final PassiveHealthCheck NO_CHECK = PassiveHealthCheckCodec.ZERO;

    private IngressLimits() {}

    static UpstreamSettings of(@Nullable IngressServiceConfig configured, IngressService service) {
        IngressServiceConfig defaults = Objects.requireNonNullElse(configured, NO_DEFAULTS);
        UpstreamLimits limits = new UpstreamLimits(
                limit(service.maxConnections(), defaults.maxConnections()),
                limit(service.maxPendingRequests(), defaults.maxPendingRequests()),
                limit(service.maxConcurrentRequests(), defaults.maxConcurrentRequests()),
                null);
        PassiveHealthCheck check = merge(
                Objects.requireNonNullElse(service.passiveHealthCheck(), NO_CHECK),
                Objects.requireNonNullElse(defaults.passiveHealthCheck(), NO_CHECK));
        return UpstreamSettings.limitedBy(limits.equals(UpstreamLimitsCodec.ZERO) ? null : limits, check);
    }

    private static PassiveHealthCheck merge(PassiveHealthCheck service, PassiveHealthCheck defaults) {
        return new PassiveHealthCheck(
                service.interval().isZero() ? defaults.interval() : service.interval(),
                service.maxFailures() == 0 ? defaults.maxFailures() : service.maxFailures(),
                limit(
                        Objects.requireNonNullElse(service.enforcingConsecutive5xx(), 0),
                        Objects.requireNonNullElse(defaults.enforcingConsecutive5xx(), 0)),
                either(service.maxEjectionPercent(), defaults.maxEjectionPercent()),
                either(service.baseEjectionTime(), defaults.baseEjectionTime()),
                // A service's MaxFailures beats the default of the field that would override it.
                service.maxFailures() == 0
                        ? either(service.consecutive5xx(), defaults.consecutive5xx())
                        : service.consecutive5xx(),
                either(service.consecutiveGatewayFailure(), defaults.consecutiveGatewayFailure()),
                either(service.enforcingConsecutiveGatewayFailure(), defaults.enforcingConsecutiveGatewayFailure()));
    }

    private static <T> @Nullable T either(@Nullable T service, @Nullable T fallback) {
        return service == null ? fallback : service;
    }

    /** Zero means unset. */
    private static @Nullable Integer limit(long service, long fallback) {
        long value = service > 0 ? service : fallback;
        return value > 0 ? Math.clamp(value, 1, Integer.MAX_VALUE) : null;
    }
}

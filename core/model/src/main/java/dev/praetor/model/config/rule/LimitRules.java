package dev.praetor.model.config.rule;

import dev.praetor.model.config.entry.PassiveHealthCheck;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.entry.UpstreamLimits;
import org.jspecify.annotations.Nullable;

/** Rules for the limits and passive health checks of proxies. */
final class LimitRules {

    private static final int PERCENT = 100;

    private LimitRules() {}

    /** Returns the first error, or an empty string. */
    static String error(@Nullable PassiveHealthCheck check) {
        String error = check == null ? "" : checkError(check);
        return error.isEmpty() ? "" : "passive health check " + error;
    }

    /** Returns the first error, or an empty string. */
    static String error(@Nullable UpstreamLimits limits) {
        if (limits == null) {
            return "";
        }
        if (isNegative(limits.maxConnections())) {
            return "max connections cannot be negative";
        }
        if (isNegative(limits.maxPendingRequests())) {
            return "max pending requests cannot be negative";
        }
        return isNegative(limits.maxConcurrentRequests())
                ? "max concurrent requests cannot be negative"
                : error(limits.passiveHealthCheck());
    }

    /** @param field the location of the limits in the entry */
    static void require(String field, @Nullable UpstreamLimits limits) {
        String error = error(limits);
        EntryValidation.require(error.isEmpty(), field + ": " + error);
    }

    static void requireHeaderLimit(@Nullable Integer kb) {
        EntryValidation.require(
                kb == null || kb >= 0 && kb <= ServiceConfigEntry.MAX_REQUEST_HEADERS_KB,
                "MaxRequestHeadersKB " + kb + " is not between 0 and " + ServiceConfigEntry.MAX_REQUEST_HEADERS_KB);
    }

    private static String checkError(PassiveHealthCheck check) {
        if (check.interval().isNegative()) {
            return "interval cannot be negative";
        }
        if (isNotAPercentage(check.enforcingConsecutive5xx())) {
            return "enforcing_consecutive_5xx must be a percentage between 0 and 100";
        }
        if (isNotAPercentage(check.maxEjectionPercent())) {
            return "max_ejection_percent must be a percentage between 0 and 100";
        }
        return check.baseEjectionTime() != null && check.baseEjectionTime().isNegative()
                ? "base_ejection_time cannot be negative"
                : consecutiveError(check);
    }

    /** Checks only the fields that Consul 2.0 added, because Consul does not validate the others in an ingress gateway. */
    static String consecutiveError(@Nullable PassiveHealthCheck check) {
        if (check == null) {
            return "";
        }
        if (isNegative(check.consecutive5xx())) {
            return "consecutive_5xx cannot be negative";
        }
        if (isNegative(check.consecutiveGatewayFailure())) {
            return "consecutive_gateway_failure cannot be negative";
        }
        return isNotAPercentage(check.enforcingConsecutiveGatewayFailure())
                ? "enforcing_consecutive_gateway_failure must be a percentage between 0 and 100"
                : "";
    }

    private static boolean isNotAPercentage(@Nullable Integer value) {
        return value != null && (value < 0 || value > PERCENT);
    }

    private static boolean isNegative(@Nullable Integer limit) {
        return limit != null && limit < 0;
    }
}

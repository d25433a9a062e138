package dev.praetor.check;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.HealthCheck;
import java.net.MalformedURLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates check definitions with Consul's messages (semantics.md A.4). Pure. */
public final class CheckRules {

    private static final Set<String> STATUSES = Set.of(HealthCheck.PASSING, HealthCheck.WARNING, HealthCheck.CRITICAL);
    private static final Set<String> ROLES = Set.of("", "primary", "replica");

    private CheckRules() {}

    /** Returns whether a status is valid as the initial status. An empty status is allowed. */
    public static boolean isStatus(String status) {
        return status.isEmpty() || isExplicitStatus(status);
    }

    public static boolean isExplicitStatus(String status) {
        return STATUSES.contains(status);
    }

    /** Returns the validation error, or {@code null} if the definition is valid. */
    public static @Nullable String violation(CheckType type) {
        Probe probe = type.probe();
        CheckKind kind = CheckKind.running(probe);
        boolean interval = probe.interval().isPositive();
        boolean ttl = probe.ttl().isPositive();
        String extension = extensionViolation(probe);
        if (extension != null) {
            return extension;
        }
        if (interval && ttl) {
            return "Interval and TTL cannot both be specified";
        }
        if (kind.isProbe() && !interval) {
            return "Interval must be > 0 for Script, HTTP, H2PING, TCP, UDP or OSService checks";
        }
        if (CheckKind.isAlias(probe) && kind.isProbe()) {
            return "Interval cannot be set for Alias checks";
        }
        if (CheckKind.isAlias(probe) && ttl) {
            return "TTL must be not be set for Alias checks";
        }
        if (kind == CheckKind.TTL && !ttl) {
            return "TTL must be > 0 for TTL checks";
        }
        if (probe.outputMaxSize() < 0) {
            return "MaxOutputMaxSize must be positive";
        }
        if (probe.failuresBeforeWarning() > probe.failuresBeforeCritical()) {
            return "FailuresBeforeWarning can't be higher than FailuresBeforeCritical";
        }
        return null;
    }

    /** Validates the fields that Consul lacks. Errors quote neither the expression nor the URL. */
    private static @Nullable String extensionViolation(Probe probe) {
        String violation = HttpExpectation.of(probe).violation(CheckKind.running(probe));
        return violation != null ? violation : postgresViolation(probe);
    }

    private static @Nullable String postgresViolation(Probe probe) {
        Duration maxLag = Objects.requireNonNullElse(probe.maxLag(), Duration.ZERO);
        if (maxLag.isNegative()) {
            return "MaxLag must be positive, not " + GoDuration.format(maxLag);
        }
        if (maxLag.isPositive() && !probe.role().equals("replica")) {
            return "MaxLag can only be set for PostgreSQL checks with the Role \"replica\"";
        }
        if (probe.postgreSQL().isEmpty()) {
            return probe.role().isEmpty() ? null : "Role can only be set for PostgreSQL checks";
        }
        if (CheckKind.running(probe) != CheckKind.POSTGRESQL
                || CheckKind.isAlias(probe)
                || probe.ttl().isPositive()) {
            return "PostgreSQL cannot be combined with another check type";
        }
        if (!probe.interval().isPositive()) {
            return "Interval must be > 0 for PostgreSQL checks";
        }
        if (!ROLES.contains(probe.role())) {
            return "Role must be \"primary\" or \"replica\", not " + GoQuote.quote(probe.role());
        }
        try {
            boolean verifies = PostgresUrl.parse(probe.postgreSQL()).sslMode() == PostgresUrl.SslMode.VERIFY_FULL;
            return verifies && probe.tlsSkipVerify()
                    ? "TLSSkipVerify cannot be set for a PostgreSQL check with sslmode=verify-full; use sslmode=require"
                    : null;
        } catch (MalformedURLException invalid) {
            return invalid.getMessage();
        }
    }
}

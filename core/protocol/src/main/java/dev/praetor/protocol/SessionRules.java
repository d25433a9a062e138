package dev.praetor.protocol;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stateless session validation (semantics.md section 3, http-api.md row 87). */
public final class SessionRules {

    /** The default behavior: locks are released when the session is invalidated. */
    public static final String RELEASE = "release";

    public static final String DELETE = "delete";

    private static final Duration MAX_TTL = Duration.ofHours(24);
    private static final Pattern TTL_RANGE = Pattern.compile("must be between \\[([^=]+)=");

    private SessionRules() {}

    /**
     * Reconciles {@code Checks} and {@code NodeChecks}, as an agent does before it sends a new session to a server
     * (semantics.md 3.1). Each list is {@code [serfHealth]} if the request omitted it, and {@code null} if the request
     * set it to {@code null}.
     */
    public static Session normalizeChecks(Session session) {
        List<String> checks = orEmpty(session.checks());
        @Nullable List<String> nodeChecks = checks.isEmpty() ? List.of() : session.nodeChecks();
        if (nodeChecks == null || nodeChecks.isEmpty() || checks.equals(List.of(HealthCheck.SERF_HEALTH))) {
            checks = List.of();
        }
        return SessionBuilder.from(session)
                .nodeChecks(nodeChecks)
                .checks(checks.isEmpty() ? null : checks)
                .build();
    }

    /** Validates a behavior and applies the default. */
    public static String behavior(String requested) {
        return switch (requested) {
            case "" -> RELEASE;
            case RELEASE, DELETE -> requested;
            default -> throw new RpcException("Invalid Behavior setting '" + requested + "'");
        };
    }

    /** Rejects a TTL unless it is empty, zero, or between the minimum and one day. */
    public static void requireValidTtl(String ttl, Duration minTtl) {
        if (ttl.isEmpty()) {
            return;
        }
        Duration parsed;
        try {
            parsed = GoDuration.parse(ttl);
        } catch (GoParseException invalid) {
            throw new RpcException("Session TTL '" + ttl + "' invalid: " + invalid.getMessage());
        }
        if (!parsed.isZero() && (parsed.compareTo(minTtl) < 0 || parsed.compareTo(MAX_TTL) > 0)) {
            throw new RpcException("Invalid Session TTL '" + parsed.toNanos() + "', must be between ["
                    + GoDuration.format(minTtl) + "=" + GoDuration.format(MAX_TTL) + "]");
        }
    }

    /** Returns the minimum that an error of {@link #requireValidTtl} states, or null for any other error. */
    public static @Nullable Duration minTtlIn(String error) {
        Matcher range = TTL_RANGE.matcher(error);
        try {
            return range.find() ? GoDuration.parse(range.group(1)) : null;
        } catch (GoParseException malformed) {
            return null;
        }
    }

    /**
     * Returns a stored session's TTL, or zero if it has none or the stored value is not a duration. A snapshot can hold
     * any value, so the result is limited to the maximum of {@link #requireValidTtl}.
     */
    public static Duration ttl(Session session) {
        if (session.ttl().isEmpty()) {
            return Duration.ZERO;
        }
        try {
            Duration stored = GoDuration.parse(session.ttl());
            return stored.compareTo(MAX_TTL) > 0 ? MAX_TTL : stored;
        } catch (GoParseException invalid) {
            return Duration.ZERO;
        }
    }
}

package dev.praetor.model.verdict;

import dev.praetor.model.verdict.Verdict.Level;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** The failures that the verdict counts besides the findings of {@code doctor}, in the order of its sentences. */
public enum Symptom {
    SERVICE_DOWN(
            "catalog", Level.CRITICAL, "service", "down", seen -> seen.catalog().down()),
    PEERING_FAILING("peering", Level.CRITICAL, "peering", "failing", Evidence::failingPeerings),
    SERVER_MISSING("quorum", Level.WARNING, "server", "missing", Evidence::missingServers),
    SERVER_UNHEALTHY("quorum", Level.WARNING, "server", "unhealthy", Evidence::unhealthyServers),
    SERVICE_SUSPECT(
            "catalog",
            Level.WARNING,
            "service",
            "suspect",
            seen -> seen.catalog().suspect()),
    SERVICE_DEGRADED(
            "catalog",
            Level.WARNING,
            "service",
            "degraded",
            seen -> seen.catalog().degraded()),
    NODE_FAILING(
            "catalog", Level.WARNING, "node", "failing", seen -> seen.catalog().criticalNodes()),
    CONFIG_REJECTED(
            "app-config", Level.WARNING, "service", "rejecting a configuration change", Evidence::rejectingServices),
    SERVICE_WARNING(
            "catalog",
            Level.WARNING,
            "service",
            "reporting warnings",
            seen -> seen.catalog().warning()),
    NODE_WARNING(
            "catalog",
            Level.WARNING,
            "node",
            "reporting warnings",
            seen -> seen.catalog().warningNodes());

    final String check;
    final Level level;
    final String noun;
    final String condition;

    @SuppressWarnings("ImmutableEnumChecker") // The functions are pure.
    private final ToLongFunction<Evidence> count;

    Symptom(String check, Level level, String noun, String condition, ToLongFunction<Evidence> count) {
        this.check = check;
        this.level = level;
        this.noun = noun;
        this.condition = condition;
        this.count = count;
    }

    long countIn(Evidence evidence) {
        return count.applyAsLong(evidence);
    }

    /** A problem of {@code doctor} that reports the same failure has the same code. */
    String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

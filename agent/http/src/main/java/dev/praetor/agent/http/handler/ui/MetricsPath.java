package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.config.UiConfig;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Resolves a request to a path on the metrics server and checks it against the allowlist, as Consul does (http-api.md
 * row 159). Immutable.
 */
final class MetricsPath {

    /** The default allowlist for Prometheus. */
    private static final List<String> PROMETHEUS_ALLOWLIST = List.of("/api/v1/query", "/api/v1/query_range");

    private final String base;
    private final Set<String> allowed;

    /** The result of resolving a path. */
    sealed interface Verdict {

        /** An allowed path, unescaped. */
        record Allowed(String path) implements Verdict {}

        /** The path is not in the allowlist. */
        record Forbidden() implements Verdict {}

        /** The path escapes the configured base path. */
        record Invalid() implements Verdict {}
    }

    /**
     * @param allowed the allowed paths; empty allows every path below {@code base}
     */
    MetricsPath(String base, List<String> allowed) {
        this.base = base.isEmpty() ? "/" : base;
        this.allowed = Set.copyOf(allowed);
    }

    static MetricsPath of(String base, UiConfig ui) {
        List<String> allowed = ui.metricsProxy().pathAllowlist();
        return new MetricsPath(
                base, allowed.isEmpty() && ui.metricsProvider().equals("prometheus") ? PROMETHEUS_ALLOWLIST : allowed);
    }

    /** Resolves the decoded path suffix of a request. */
    Verdict of(String part) {
        String path = clean(base + "/" + part);
        if (!allowed.isEmpty() && !allowed.contains(path)) {
            return new Verdict.Forbidden();
        }
        boolean withinBase =
                base.endsWith("/") ? path.startsWith(base) : path.equals(base) || path.startsWith(base + "/");
        return withinBase ? new Verdict.Allowed(path) : new Verdict.Invalid();
    }

    /** Normalizes a path and removes any trailing slash. */
    private static String clean(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return "/" + String.join("/", parts);
    }
}

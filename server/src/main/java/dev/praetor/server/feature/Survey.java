package dev.praetor.server.feature;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.feature.FeatureErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of asking every server in the Raft configuration for its features. Immutable.
 *
 * @param reports the reports by node ID
 * @param startedNanos when the requests were sent
 */
record Survey(Map<String, Report> reports, long startedNanos) {

    /**
     * @param features what the server reported; if it did not respond, what it last reported to this process, if
     *     anything
     */
    record Report(Set<String> features, boolean responded) {}

    Survey {
        reports = Map.copyOf(reports);
    }

    /** Returns whether every server has reported the feature, now or the last time it responded. */
    boolean lists(String feature) {
        return reports.values().stream().allMatch(report -> report.features().contains(feature));
    }

    /** Returns whether every server reported the feature in this survey. A silent one may have been downgraded. */
    boolean confirms(String feature) {
        return lists(feature) && reports.values().stream().allMatch(Report::responded);
    }

    /** Returns the error for a feature that this survey does not confirm. */
    String error(Feature feature, UnaryOperator<String> nodeNames) {
        String outdated =
                servers(report -> report.responded() && !report.features().contains(feature.name()), nodeNames);
        String silent = servers(report -> !report.responded(), nodeNames);
        List<String> reasons = new ArrayList<>();
        if (!outdated.isEmpty()) {
            reasons.add("requires an upgrade of " + outdated);
        }
        if (!silent.isEmpty()) {
            reasons.add("requires a response from " + silent + " (start or remove unreachable servers)");
        }
        return FeatureErrors.unavailable(feature, String.join(" and ", reasons));
    }

    private String servers(Predicate<Report> condition, UnaryOperator<String> nodeNames) {
        return reports.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(entry -> nodeNames.apply(entry.getKey()))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}

package dev.praetor.server.recovery;

import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.settings.SettingsReport;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The check of {@code doctor} that compares the servers' settings. Pure. */
final class SettingsCheck {

    private static final String ID = "settings";

    private SettingsCheck() {}

    /**
     * @param reports by node name
     * @param skipped the names of the responding servers that sent no report
     */
    static List<Observation> of(Map<String, SettingsReport> reports, Set<String> skipped) {
        Map<String, SettingsReport> sorted = new TreeMap<>(reports);
        Map<Problem, List<String>> problems = new EnumMap<>(Problem.class);
        BiConsumer<Problem, String> add = (problem, message) ->
                problems.computeIfAbsent(problem, _ -> new ArrayList<>()).add(message);
        if (sorted.values().stream().anyMatch(SettingsReport::agentlessSuspended)) {
            add.accept(
                    Problem.AGENTLESS_SUSPENDED,
                    "The cluster owns service instances, but agentless.agent_api is not set, so their probes and leases"
                            + " are suspended");
        }
        differences(sorted).forEach(difference -> add.accept(Problem.SETTINGS_DIFFER, difference));
        sorted.forEach((node, report) -> {
            new TreeMap<>(report.overriddenValues())
                    .forEach((name, value) ->
                            add.accept(Problem.SETTING_OVERRIDDEN, overridden(node, report, name, value)));
            report.unusableNames()
                    .forEach(name -> add.accept(Problem.SETTING_UNUSABLE, node + " cannot use the cluster's " + name));
        });
        sorted.values().stream()
                .flatMap(report -> report.notRestoredNames().stream())
                .distinct()
                .forEach(name -> add.accept(
                        Problem.SETTING_NOT_RESTORED,
                        "A restored snapshot had " + name + ", but it was removed from the cluster and stays removed"));
        String note = skipped.isEmpty() ? "" : " (not compared: " + String.join(", ", new TreeSet<>(skipped)) + ")";
        return problems.isEmpty()
                ? List.of(Observation.ok(ID, "The settings of the responding servers agree" + note))
                : problems.entrySet().stream()
                        .map(found -> found.getKey().observed(String.join(". ", found.getValue()) + note))
                        .toList();
    }

    private static String overridden(String node, SettingsReport report, String name, String own) {
        if (report.removedNames().contains(name)) {
            return "The files of " + node + " set " + name + ", but it was removed from the cluster and stays removed";
        }
        String cluster = report.effectiveValues().getOrDefault(name, own);
        // Hidden values look the same although they differ.
        return own.equals(cluster)
                ? "The files of " + node + " differ from the cluster's " + name + ", which applies"
                : "The files of " + node + " set " + name + " to " + own + ", but the cluster's " + cluster
                        + " applies";
    }

    private static List<String> differences(Map<String, SettingsReport> reports) {
        Map<String, Map<String, List<String>>> nodesByValue = new TreeMap<>();
        reports.forEach((node, report) -> report.effectiveValues()
                .forEach((name, value) -> nodesByValue
                        .computeIfAbsent(name, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(value, _ -> new ArrayList<>())
                        .add(node)));
        return nodesByValue.entrySet().stream()
                .filter(setting -> setting.getValue().size() > 1)
                .map(setting -> setting.getKey() + " is "
                        + setting.getValue().entrySet().stream()
                                .map(value -> value.getKey() + " on " + String.join(", ", value.getValue()))
                                .collect(Collectors.joining(" and ")))
                .toList();
    }
}

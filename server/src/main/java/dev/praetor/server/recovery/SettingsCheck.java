package dev.praetor.server.recovery;

import dev.praetor.model.doctor.Finding;
import dev.praetor.model.settings.SettingsReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The check of {@code doctor} that compares the servers' settings. Pure. */
final class SettingsCheck {

    private static final String ID = "settings";

    private SettingsCheck() {}

    /**
     * @param reports by node name
     * @param skipped the names of the responding servers that sent no report
     */
    static Finding of(Map<String, SettingsReport> reports, Set<String> skipped) {
        Map<String, SettingsReport> sorted = new TreeMap<>(reports);
        List<String> problems = new ArrayList<>();
        Set<String> fixes = new LinkedHashSet<>();
        if (sorted.values().stream().anyMatch(SettingsReport::agentlessSuspended)) {
            problems.add("The cluster owns service instances, but agentless.agent_api is not set, so their probes and"
                    + " leases are suspended");
            fixes.add("Add the agentless block to a server, and run praetor reload");
        }
        for (String difference : differences(sorted)) {
            problems.add(difference);
            fixes.add("Set the same value on every server, and run praetor reload, which says if a restart is needed");
        }
        sorted.forEach((node, report) -> {
            new TreeMap<>(report.overriddenValues()).forEach((name, value) -> {
                problems.add(
                        overridden(node, name, value, report.effectiveValues().getOrDefault(name, value)));
                fixes.add("Delete the setting from that server's files and run praetor reload; to make its value the"
                        + " cluster's, then add it again and reload");
            });
            for (String name : report.unusableNames()) {
                problems.add(node + " cannot use the cluster's " + name);
                fixes.add("Set a valid value on a server and run praetor reload; the log has the reason");
            }
        });
        String note = skipped.isEmpty() ? "" : " (not compared: " + String.join(", ", new TreeSet<>(skipped)) + ")";
        return problems.isEmpty()
                ? Finding.ok(ID, "The settings of the responding servers agree" + note)
                : Finding.warn(ID, String.join(". ", problems) + note, String.join(". ", fixes));
    }

    /** Hidden values look the same although they differ. */
    private static String overridden(String node, String name, String own, String cluster) {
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

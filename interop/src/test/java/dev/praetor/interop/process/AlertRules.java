package dev.praetor.interop.process;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Evaluates the shipped alert rules with {@code promtool}. A timeline is a list with one scrape per minute. */
final class AlertRules {

    private final Path file = Executable.root().resolve("docs/monitoring/alerts.yml");
    private final String text;
    private final Path directory;

    AlertRules(Path directory) throws IOException {
        this.directory = directory;
        text = Files.readString(file);
    }

    Set<String> names() {
        return Pattern.compile("\\balert: *(\\S+)")
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    /**
     * Extends a few consecutive scrapes to a timeline, as if their events kept recurring: gauges cycle through their
     * values, and counters keep growing by the same steps.
     */
    static List<Scrape> recurring(List<Scrape> scrapes, int minutes) {
        List<Scrape> timeline = new ArrayList<>(List.of(scrapes.getFirst()));
        for (int minute = 0; minute < minutes; minute++) {
            int step = minute % (scrapes.size() - 1);
            Map<String, Double> from = scrapes.get(step).values();
            Scrape to = scrapes.get(step + 1);
            Map<String, Double> previous = timeline.getLast().values();
            Map<String, Double> values = new TreeMap<>(to.values());
            values.replaceAll((series, value) -> to.counters().contains(Scrape.name(series))
                    ? previous.getOrDefault(series, 0.0) + value - from.getOrDefault(series, 0.0)
                    : value);
            timeline.add(new Scrape(values, to.counters()));
        }
        return timeline;
    }

    /** Asserts that no alert fires at any time. */
    void assertSilent(List<Scrape> timeline) throws IOException {
        evaluate(timeline, "max_over_time(ALERTS{alertstate='firing'}[" + timeline.size() + "m])", List.of());
    }

    /** Asserts that an alert fires at the end. */
    void assertFiring(String alert, List<Scrape> timeline) throws IOException {
        evaluate(
                timeline,
                "group(ALERTS{alertstate='firing',alertname='" + alert + "'})",
                List.of(Map.of("labels", "{}", "value", 1)));
    }

    private void evaluate(List<Scrape> timeline, String query, List<Object> expected) throws IOException {
        Set<String> series = new TreeSet<>();
        timeline.forEach(scrape -> series.addAll(scrape.values().keySet()));
        List<Map<String, String>> input = series.stream()
                .filter(each -> text.contains(Scrape.name(each)))
                .map(each -> Map.of("series", each, "values", values(each, timeline)))
                .toList();
        Map<String, Object> check =
                Map.of("expr", query, "eval_time", (timeline.size() - 1) + "m", "exp_samples", expected);
        Map<String, Object> test = Map.of("interval", "1m", "input_series", input, "promql_expr_test", List.of(check));
        // JSON is valid YAML.
        new ObjectMapper()
                .writeValue(
                        directory.resolve("rules-test.yml").toFile(),
                        Map.of("rule_files", List.of(file.toAbsolutePath().toString()), "tests", List.of(test)));
        ExternalProgram.run(directory, Map.of(), "promtool", "test", "rules", "rules-test.yml");
    }

    /** Like Prometheus, marks a series as stale as soon as a scrape lacks it. */
    private static String values(String series, List<Scrape> timeline) {
        StringJoiner values = new StringJoiner(" ");
        boolean present = false;
        for (Scrape scrape : timeline) {
            Double value = scrape.values().get(series);
            values.add(value != null ? value.toString() : present ? "stale" : "_");
            present = value != null;
        }
        return values.toString();
    }
}

package dev.praetor.interop.architecture;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.GeneratedFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the metrics reference from the code, the Prometheus help texts and {@code reference/metrics.txt}. */
final class MetricsPageTest {

    private static final Pattern PROCESS_METRIC =
            Pattern.compile("\"(gauge|counter|summary)\", \"(\\w+)\", \"([^\"]+)\"");

    private final AgentSources sources;
    private final Map<String, String> types;
    private final Set<String> undocumented;

    /** Help texts by Prometheus name. */
    private final Map<String, String> declared = new LinkedHashMap<>();

    MetricsPageTest() throws IOException {
        sources = new AgentSources();
        types = new EmittedMetrics(sources).types();
        undocumented = new TreeSet<>(types.keySet());
        for (String file : List.of("declared-families.txt", "declared-server-families.txt")) {
            for (String line : lines("/dev/praetor/base/metrics/" + file)) {
                String[] parts = line.split(" ", 3);
                declared.put(parts[1].replaceAll("\\{.*", ""), parts[2]);
            }
        }
    }

    @Test
    void pageDescribesExactlyTheEmittedMetrics() throws IOException {
        StringBuilder page = new StringBuilder();
        for (String line : lines("/reference/metrics.txt")) {
            page.append(
                    line.startsWith("## ")
                            ? "\n" + line + "\n\n| metric | type | labels | description |\n|---|---|---|---|\n"
                            : rows(line));
        }
        assertThat(undocumented).as("metrics that reference/metrics.txt lacks").isEmpty();
        GeneratedFile.check("docs/reference/metrics.md", page.toString().stripLeading() + process() + alwaysZero());
    }

    private String rows(String line) {
        String[] cells = (line + "||").split(" *\\| *", -1);
        Pattern pattern = Pattern.compile(cells[0].replace(".", "\\.").replace("*", "(.+)"));
        List<String> names =
                undocumented.stream().filter(pattern.asMatchPredicate()).toList();
        assertThat(names).as("metrics that match %s", cells[0]).isNotEmpty();
        names.forEach(undocumented::remove);
        if (cells[2].isEmpty()) {
            return names.stream()
                    .map(name -> row(name, name, cells[1], help(name)))
                    .collect(joining());
        }
        assertThat(names.stream().map(types::get).distinct())
                .as("types of %s", names)
                .hasSize(1);
        String description = cells[2];
        if (cells[0].contains("*")) {
            description += names.stream()
                    .map(name -> pattern.matcher(name).replaceFirst("`$1`"))
                    .collect(joining(", ", " `*` is one of ", "."));
        }
        return row(cells[0], names.getFirst(), cells[1], description);
    }

    private String row(String title, String metric, String labels, String description) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(title, types.get(metric), labels.replaceAll("\\w+", "`$0`"), description);
    }

    private String help(String name) {
        return Objects.requireNonNull(declared.get(prometheus(name)), "describe " + name + " in reference/metrics.txt")
                .replace(", in milliseconds", "");
    }

    private String process() {
        return """

                ## Process

                These appear only in the Prometheus output, without a prefix. They report JVM values under Go's names.

                | metric | type | description |
                |---|---|---|
                """
                + PROCESS_METRIC
                        .matcher(sources.named("ProcessMetricsCollector").code())
                        .results()
                        .map(match -> "| `%s` | %s | %s |\n".formatted(match.group(2), match.group(1), match.group(3)))
                        .collect(joining());
    }

    private String alwaysZero() {
        Set<String> emitted =
                types.keySet().stream().map(MetricsPageTest::prometheus).collect(toSet());
        return """

                ## Always zero

                The Prometheus output declares these Consul families, but Praetor never updates them. Do not alert on them.

                """
                + declared.keySet().stream()
                        .filter(name -> !emitted.contains(name))
                        .sorted()
                        .map(name -> "- `consul_" + name + "`\n")
                        .collect(joining());
    }

    private static String prometheus(String name) {
        return name.replaceAll("[.-]", "_");
    }

    private static List<String> lines(String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(MetricsPageTest.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("# "))
                    .toList();
        }
    }
}

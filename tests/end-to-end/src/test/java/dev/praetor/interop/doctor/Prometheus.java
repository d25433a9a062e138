package dev.praetor.interop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A Prometheus process with the shipped rules. Only their durations are shorter: seconds instead of minutes. */
final class Prometheus implements AutoCloseable {
    private final int port = Ports.free(1).getFirst();
    private final String rules = Files.readString(Executable.root().resolve("docs/monitoring/alerts.yml"));
    private final Process process;

    /** @param jobs the {@code scrape_configs}, with file names relative to the directory */
    Prometheus(Path directory, String jobs) throws IOException {
        Files.writeString(
                directory.resolve("alerts.yml"),
                rules.replaceAll("for: \\w+", "for: 2s").replace("[1h]", "[45s]"));
        Files.writeString(directory.resolve("prometheus.yml"), """
            global: {scrape_interval: 2s, evaluation_interval: 1s}
            rule_files: [alerts.yml]
            """ + jobs);
        process = new ProcessBuilder(
                        Prerequisites.variable("PROMETHEUS_BINARY"), "--web.listen-address=127.0.0.1:" + port)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
    }

    List<String> ruleNames() {
        return Pattern.compile("\\balert: (\\S+)")
                .matcher(rules)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Returns the labels of each resulting series, as JSON. */
    List<String> query(String expression) throws IOException {
        List<String> series = new ArrayList<>();
        get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result")
                .forEach(each -> series.add(each.path("metric").toString()));
        return series;
    }

    /** Returns the summaries and descriptions of the active alerts. */
    String annotations() throws IOException {
        return get("alerts").findValues("annotations").toString();
    }

    private JsonNode get(String path) throws IOException {
        assertThat(process.isAlive()).as("Prometheus runs").isTrue();
        try (InputStream body = URI.create("http://127.0.0.1:" + port + "/api/v1/" + path)
                .toURL()
                .openStream()) {
            return new ObjectMapper().readTree(body).path("data");
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

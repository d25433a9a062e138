package dev.praetor.interop.doctor;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.verdict.Alarm;
import dev.praetor.model.verdict.Symptom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates the shipped rules, with their real durations, on series that stay the same for an hour and a half. */
@Tag("slow")
final class AlertCoverageTest {
    private static final String FIRING = "ALERTS{alertstate='firing'}";

    private final List<Map<String, String>> series = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void requirePromtool() {
        ExternalProgram.require("promtool");
    }

    /** Each problem gets a cluster of its own, in which a follower reports it. */
    @Test
    void everyProblemOfDoctorAndTheVerdictRaisesExactlyOneAlert() throws IOException {
        List<Alarm> alarms = Stream.of(
                        Stream.of(Problem.values()).map(Alarm::of),
                        Stream.of(Symptom.values()).map(Alarm::of),
                        Stream.of(Alarm.CATALOG_HIDDEN))
                .flatMap(some -> some)
                .distinct()
                .toList();
        for (Alarm alarm : alarms) {
            String labels = "job='%s',instance='s2'".formatted(alarm.problem());
            server(alarm.problem(), "s1", 1);
            server(alarm.problem(), "s2", 0);
            add(
                    "consul_praetor_problem{%s,check='%s',problem='%s',severity='%s'}"
                            .formatted(labels, alarm.check(), alarm.problem(), alarm.severity()),
                    "1x90");
        }
        server("healthy", "s1", 1);

        expect("count by (job) (" + FIRING + ")", alarms.stream().map(alarm -> "{job='" + alarm.problem() + "'}"));
    }

    @Test
    void aMissingSeriesNeverReadsAsHealthy() throws IOException {
        server("empty-scrape", "s1", 1);
        add("up{job='empty-scrape',instance='s2'}", "1x90");
        server("never-reached", "s1", 1);
        add("up{job='never-reached',instance='s2'}", "0x90");
        server("without-leader", "s2", 0);
        add("up{job='praetor-never-worked',instance='s1'}", "1x90");
        add("consul_praetor_checked{job='targets-gone',instance='s1'}", "1 1 stale");
        add("up{job='unrelated',instance='db'}", "0x90");

        expect(
                "count by (job, alertname) (" + FIRING + ")",
                Stream.of(
                        "{job='empty-scrape',alertname='PraetorNotChecked'}",
                        "{job='never-reached',alertname='PraetorAgentDown'}",
                        "{job='without-leader',alertname='PraetorLeaderNotScraped'}",
                        "{job='praetor-never-worked',alertname='PraetorNotChecked'}",
                        "{job='praetor-never-worked',alertname='PraetorServersDown'}",
                        "{job='targets-gone',alertname='PraetorServersDown'}"));
    }

    private void server(String job, String instance, int isLeader) {
        String labels = "{job='%s',instance='%s'}".formatted(job, instance);
        Stream.of("up", "consul_praetor_checked", "consul_autopilot_healthy")
                .forEach(name -> add(name + labels, "1x90"));
        add("consul_server_isLeader" + labels, isLeader + "x90");
    }

    private void add(String name, String values) {
        series.add(Map.of("series", name, "values", values.replace("x", "+0x")));
    }

    private void expect(String query, Stream<String> labels) throws IOException {
        List<Map<String, Object>> samples = labels.map(each -> Map.<String, Object>of("labels", each, "value", 1))
                .toList();
        Map<String, Object> check = Map.of("expr", query, "eval_time", "90m", "exp_samples", samples);
        Map<String, Object> test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(check));
        Path rules = Executable.root().resolve("docs/monitoring/alerts.yml").toAbsolutePath();
        // JSON is valid YAML.
        new ObjectMapper()
                .writeValue(
                        directory.resolve("test.yml").toFile(),
                        Map.of("rule_files", List.of(rules.toString()), "tests", List.of(test)));
        ExternalProgram.run(directory, Map.of(), "promtool", "test", "rules", "test.yml");
    }
}

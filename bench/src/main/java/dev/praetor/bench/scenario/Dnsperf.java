package dev.praetor.bench.scenario;

import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.Target;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the queries of {@link DnsLookups} with the third-party load generator {@code dnsperf}. Skipped if it is not
 * installed.
 *
 * @param instances the number of service instances
 * @param inFlight the number of queries in flight
 * @param budget the {@link Measurement#budget()} for CPU time per response
 */
public record Dnsperf(String name, int instances, int inFlight, Load loadSettings, double budget) implements Scenario {

    private static final String EXECUTABLE = "dnsperf";
    private static final Pattern COMPLETED = Pattern.compile("Queries completed: +(\\d+)");
    private static final Pattern RATE = Pattern.compile("Queries per second: +([0-9.]+)");

    @Override
    public List<Measurement> run(Target target) throws IOException {
        if (!isInstalled()) {
            System.err.println(name + " skipped: " + EXECUTABLE + " is not installed");
            return List.of();
        }
        try (SimpleClient client = new SimpleClient(target.address())) {
            CatalogData.register(client, "bench-dns", instances);
        }
        Path queries = Files.createTempFile("praetor-bench", ".dns");
        try {
            Files.writeString(queries, "bench-dns.service.consul SRV\n");
            measure(target, queries, loadSettings.warmUp());
            ResourceUsage usage = ResourceUsage.of(target);
            String output = measure(target, queries, loadSettings.time());
            double completed = number(COMPLETED, output);
            List<Measurement> results = new ArrayList<>();
            results.add(new Measurement(name + ": CPU per response", "us", usage.cpuMicros() / completed, budget));
            results.add(new Measurement(name + ": rate", "1/s", number(RATE, output)));
            return List.copyOf(results);
        } finally {
            Files.delete(queries);
        }
    }

    private static boolean isInstalled() {
        for (String directory : System.getenv("PATH").split(File.pathSeparator, -1)) {
            if (Files.isExecutable(Path.of(directory, EXECUTABLE))) {
                return true;
            }
        }
        return false;
    }

    private String measure(Target target, Path queries, Duration time) throws IOException {
        Process process = new ProcessBuilder(
                        EXECUTABLE,
                        "-s",
                        target.dnsAddress().getAddress().getHostAddress(),
                        "-p",
                        Integer.toString(target.dnsAddress().getPort()),
                        "-d",
                        queries.toString(),
                        "-e",
                        "-c",
                        "16",
                        "-q",
                        Integer.toString(inFlight),
                        "-l",
                        Long.toString(Math.max(1, time.toSeconds())))
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static double number(Pattern pattern, String output) throws IOException {
        Matcher matcher = pattern.matcher(output);
        if (!matcher.find()) {
            throw new IOException(EXECUTABLE + " printed:\n" + output);
        }
        return Double.parseDouble(matcher.group(1));
    }
}

package dev.praetor.bench.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/**
 * Measures the time to store a directory of small YAML files on three durable servers: with {@code kv sync}, or with {@code
 * kv import} if the subject lacks that command.
 */
public final class DirectorySync {

    public static final String NAME = "kv-sync";

    private static final int FILES = 10_000;
    private static final int RUNS = 3;
    private static final double BUDGET = 0.2;

    private DirectorySync() {}

    public static List<Measurement> measure(String executable) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("praetor-bench");
        try (Servers servers = Servers.start(executable, new Servers.Settings(3, 0, false, false, List.of(), null));
                SimpleClient client = new SimpleClient(servers.address())) {
            boolean syncs = run(executable, directory, "kv", "sync", "-help") == 0
                    && Files.readString(directory.resolve("output")).contains("-prune");
            String address = "-http-addr=" + servers.address().getHostString() + ":"
                    + servers.address().getPort();
            List<Measurement> results = new ArrayList<>();
            for (int files : List.of(FILES, FILES / 10)) {
                Path source = writeFiles(directory.resolve("files-" + files), files);
                double[] millis = new double[RUNS];
                for (int run = 0; run < RUNS; run++) {
                    String prefix = "sync-" + files + "-" + run + "/";
                    long started = System.nanoTime();
                    int status = syncs
                            ? run(executable, directory, "kv", "sync", address, "-yes", source.toString(), prefix)
                            : run(
                                    executable,
                                    directory,
                                    "kv",
                                    "import",
                                    address,
                                    "-prefix=" + prefix,
                                    "@" + source + ".json");
                    millis[run] = (System.nanoTime() - started) / 1e6;
                    String keys = client.call(Requests.get("/v1/kv/" + prefix + "?keys"))
                            .body();
                    if (status != 0 || keys.split(",", -1).length != files) {
                        throw new IOException(
                                NAME + " did not store every file: " + Files.readString(directory.resolve("output")));
                    }
                }
                String row = NAME + ": " + files + " files";
                if (files == FILES) {
                    results.add(new Measurement(row + ", first run", "ms", millis[0], BUDGET));
                }
                results.add(new Measurement(row, "ms", Start.median(millis), files == FILES ? BUDGET : Double.NaN));
            }
            return results;
        } finally {
            AgentProcess.deleteRecursively(directory);
        }
    }

    /** Writes the files into a new directory, and the same keys into an export file beside it. */
    private static Path writeFiles(Path directory, int count) throws IOException {
        StringJoiner export = new StringJoiner(",\n", "[", "]");
        for (int number = 0; number < count; number++) {
            String name = "service-" + number / 100 + "/settings-" + number + ".yml";
            byte[] value =
                    "pool:\n  size: %d\n  timeout: 30s\n".formatted(number).getBytes(UTF_8);
            Files.createDirectories(directory.resolve(name).getParent());
            Files.write(directory.resolve(name), value);
            export.add("{\"key\": \"%s\", \"flags\": 0, \"value\": \"%s\"}"
                    .formatted(name, Base64.getEncoder().encodeToString(value)));
        }
        Files.writeString(Path.of(directory + ".json"), export.toString());
        return directory;
    }

    private static int run(String executable, Path directory, String... arguments)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.addFirst(executable);
        return new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start()
                .waitFor();
    }
}

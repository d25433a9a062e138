package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.report.Measurement;
import dev.praetor.bench.subject.AgentProcess;
import dev.praetor.bench.subject.ProcessMetrics;
import dev.praetor.bench.subject.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Measures the time from the write of one key until {@code kv mirror} has switched to it, and the mirror's memory. The
 * files have 1 KiB each, and share the disk with one durable server.
 */
public final class MirrorDelay {

    public static final String NAME = "mirror";

    private static final List<Integer> SIZES = List.of(100, 1_000, 10_000);
    private static final String VALUE = Base64.getEncoder().encodeToString(new byte[1_024]);
    private static final int BATCH = 50;
    private static final int CHANGES = 3;
    private static final Duration IDLE_TIME = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private interface Condition {
        boolean holds() throws IOException;
    }

    private final Path directory;
    private final Process mirror;

    private MirrorDelay(Path directory, Process mirror) {
        this.directory = directory;
        this.mirror = mirror;
    }

    public static List<Measurement> measure(String executable) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory("praetor-bench");
        try (Servers servers = Servers.start(executable, new Servers.Settings(1, 0, false, false, List.of(), null));
                SimpleClient client = new SimpleClient(servers.address())) {
            String address = "-http-addr=" + servers.address().getHostString() + ":"
                    + servers.address().getPort();
            List<Measurement> results = new ArrayList<>();
            for (int files : SIZES) {
                store(client, files);
                Path directory = Files.createDirectory(root.resolve(prefix(files)));
                Process mirror = new ProcessBuilder(
                                executable, "kv", "mirror", address, prefix(files), directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("output").toFile())
                        .start();
                try {
                    results.addAll(new MirrorDelay(directory, mirror).measureChanges(client, files));
                } finally {
                    mirror.destroyForcibly().waitFor();
                }
            }
            return results;
        } finally {
            AgentProcess.deleteRecursively(root);
        }
    }

    private List<Measurement> measureChanges(SimpleClient client, int files) throws IOException, InterruptedException {
        String row = NAME + ": " + files + " files, ";
        List<Measurement> results = new ArrayList<>();
        Path file = directory.resolve("current").resolve(name(0));
        await(() -> Files.exists(file));
        if (files == SIZES.getFirst()) {
            Thread.sleep(IDLE_TIME);
            results.add(new Measurement(row + "idle memory", "MB", residentMegabytes()));
        }
        double[] millis = new double[CHANGES];
        for (int change = 0; change < CHANGES; change++) {
            String value = "change " + change;
            long started = System.nanoTime();
            client.mustCall(Requests.put("/v1/kv/" + prefix(files) + name(0), value));
            await(() -> hasValue(file, value));
            millis[change] = (System.nanoTime() - started) / 1e6;
            await(this::hasDeletedOldVersion);
        }
        results.add(new Measurement(row + "delay of a change", "ms", Start.median(millis)));
        results.add(new Measurement(row + "memory after changes", "MB", residentMegabytes()));
        return results;
    }

    static boolean hasValue(Path file, String value) throws IOException {
        try {
            return Files.readString(file).equals(value);
        } catch (NoSuchFileException switchedMeanwhile) {
            return false;
        }
    }

    private boolean hasDeletedOldVersion() throws IOException {
        try (Stream<Path> entries = Files.list(directory.resolve(".praetor"))) {
            return entries.filter(entry -> entry.toString().contains("/.praetor/version-"))
                            .count()
                    == 1;
        }
    }

    private double residentMegabytes() throws IOException {
        return new ProcessMetrics(List.of(mirror.pid())).residentBytes() / 1e6;
    }

    private void await(Condition condition) throws IOException, InterruptedException {
        long started = System.nanoTime();
        while (!condition.holds()) {
            if (!mirror.isAlive() || System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw new IOException(
                        "kv mirror did not write the files: " + Files.readString(directory.resolve("output")));
            }
            Thread.sleep(2);
        }
    }

    private static void store(SimpleClient client, int files) throws IOException {
        for (int first = 0; first < files; first += BATCH) {
            StringJoiner operations = new StringJoiner(",", "[", "]");
            for (int number = first; number < first + BATCH; number++) {
                operations.add("{\"KV\": {\"Verb\": \"set\", \"Key\": \"%s\", \"Value\": \"%s\"}}"
                        .formatted(prefix(files) + name(number), VALUE));
            }
            client.mustCall(Requests.put("/v1/txn", operations.toString()));
        }
    }

    private static String prefix(int files) {
        return "mirror-" + files + "/";
    }

    private static String name(int number) {
        return "sites-" + number / 100 + "/" + number + ".conf";
    }
}

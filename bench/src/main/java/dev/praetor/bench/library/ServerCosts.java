package dev.praetor.bench.library;

import dev.praetor.bench.report.Measurement;
import dev.praetor.testing.PraetorServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Measures how long it takes to start and reset a test server. */
final class ServerCosts {

    private static final int WARM_UP = 60;
    private static final int STARTS = 41;
    private static final int WARM_UP_RESETS = 5000;
    private static final int RESETS = 1001;
    private static final int PROCESSES = 5;

    private ServerCosts() {}

    static List<Measurement> measure() throws IOException, InterruptedException {
        return List.of(
                new Measurement("test server: first start in a new JVM", "ms", firstStart(), 1000),
                new Measurement("test server: start and close in a warm JVM", "ms", startAndClose(), 100),
                new Measurement("test server: reset", "ms", reset(), 2));
    }

    private static double median(long[] nanos) {
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1e6;
    }

    private static double startAndClose() {
        long[] times = new long[STARTS];
        for (int round = -WARM_UP; round < STARTS; round++) {
            long started = System.nanoTime();
            PraetorServer.create().start().close();
            if (round >= 0) {
                times[round] = System.nanoTime() - started;
            }
        }
        return median(times);
    }

    /** Measures a reset after a test that wrote a key and registered a service. */
    private static double reset() {
        long[] times = new long[RESETS];
        try (PraetorServer server = PraetorServer.create()) {
            for (int round = -WARM_UP_RESETS; round < RESETS; round++) {
                server.client().keys().put("a", "1");
                server.register("web", 8080, Duration.ofSeconds(10));
                long started = System.nanoTime();
                server.reset();
                if (round >= 0) {
                    times[round] = System.nanoTime() - started;
                }
            }
        }
        return median(times);
    }

    private static double firstStart() throws IOException, InterruptedException {
        long[] times = new long[PROCESSES];
        for (int process = 0; process < PROCESSES; process++) {
            Process started = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            FirstStart.class.getName())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String output = new String(started.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            started.waitFor();
            times[process] = Long.parseLong(output.strip()) * 1000;
        }
        return median(times);
    }
}

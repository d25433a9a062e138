package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Pause;
import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads each ten-second interval of the servers' metrics, for the GC pauses. Thread-safe. */
final class MetricsPoller implements AutoCloseable {

    /** Consul sets these gauges to NaN when it starts or loses leadership, and then cannot encode the interval. */
    static final String CONFIGURATION = """
        telemetry { disable_hostname = true, prefix_filter = ["-consul.autopilot", "-consul.mesh"] }
        """;

    private static final long INTERVAL_MILLIS = 10_000;

    /** How long after the end of an interval to read it. */
    private static final long LAG_MILLIS = 1_500;

    private static final Pattern GC_PAUSE = Pattern.compile("runtime\\.gc_pause_ns\"[^}]*\"Max\": ?([\\d.e+]+)");

    private final ScheduledExecutorService threads;
    private final DoubleAccumulator longestPauseNanos = new DoubleAccumulator(Math::max, -1);

    @SuppressWarnings("FutureReturnValueIgnored") // The tasks run until the executor is closed.
    MetricsPoller(List<InetSocketAddress> servers) {
        threads = Executors.newScheduledThreadPool(servers.size());
        for (InetSocketAddress server : servers) {
            // Praetor records individual pauses only once its metrics have been read.
            poll(server);
            threads.scheduleAtFixedRate(() -> poll(server), millisUntilPoll(), INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the time until the current interval is read. */
    private static long millisUntilPoll() {
        return INTERVAL_MILLIS - System.currentTimeMillis() % INTERVAL_MILLIS + LAG_MILLIS;
    }

    private void poll(InetSocketAddress server) {
        try (SimpleClient client = new SimpleClient(server, Duration.ofMillis(INTERVAL_MILLIS))) {
            String metrics = client.mustCall(Requests.get("/v1/agent/metrics")).body();
            Matcher pause = GC_PAUSE.matcher(metrics);
            if (pause.find()) {
                longestPauseNanos.accumulate(Double.parseDouble(pause.group(1)));
            }
        } catch (IOException failure) {
            System.err.println("missed ten seconds of metrics from " + server + ": " + failure.getMessage());
        }
    }

    /** Stops after the current interval, and returns the longest GC pause in milliseconds, or NaN if there was none. */
    double finish() throws IOException {
        Pause.ofMillis(millisUntilPoll() + LAG_MILLIS);
        close();
        return longestPauseNanos.get() < 0 ? Double.NaN : longestPauseNanos.get() / 1e6;
    }

    @Override
    public void close() {
        threads.close();
    }
}

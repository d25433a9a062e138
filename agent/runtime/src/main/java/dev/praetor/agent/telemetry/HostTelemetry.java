package dev.praetor.agent.telemetry;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.TelemetryKeys;
import dev.praetor.agent.telemetry.HostSample.Reading;
import dev.praetor.base.metrics.Label;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code host.*} gauges (metrics.md). Samples are taken one at a time off the collector thread, because a file
 * system can hang. Systems without {@code /proc} report only the disk.
 */
public final class HostTelemetry {

    private static final Logger LOG = LoggerFactory.getLogger("agent.host_stats");

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final @Nullable Path dataDirectory;
    private final Timers timers;
    private final Executor threads;
    private volatile List<Reading> latest = List.of();

    private HostTelemetry(@Nullable Path dataDirectory, Timers timers, Executor threads) {
        this.dataDirectory = dataDirectory;
        this.timers = timers;
        this.threads = threads;
    }

    /** Starts sampling if the configuration enables it, until the timers are closed. */
    public static void register(RuntimeConfig config, Metrics metrics, Timers timers, Executor threads) {
        if (!config.settings().get(TelemetryKeys.ENABLE_HOST_METRICS)) {
            return;
        }
        HostTelemetry host = new HostTelemetry(config.node().dataDirectory(), timers, threads);
        metrics.collector(() -> host.latest.forEach(
                reading -> metrics.gauge(reading.name(), reading.labels().toArray(Label[]::new))
                        .set(reading.value())));
        threads.execute(() -> host.sample(HostSample.EMPTY));
    }

    private void sample(HostSample previous) {
        HostSample sample = new HostSample(read("meminfo"), read("stat"), read("uptime"));
        latest = Stream.concat(sample.readings(previous).stream(), disk().stream())
                .toList();
        timers.schedule(INTERVAL, () -> threads.execute(() -> sample(sample)));
    }

    private static String read(String name) {
        try {
            return Files.readString(Path.of("/proc", name), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("error", e.toString()).log("failed to read host statistics");
            return "";
        }
    }

    private List<Reading> disk() {
        if (dataDirectory == null) {
            return List.of();
        }
        try {
            FileStore store = Files.getFileStore(dataDirectory);
            double size = (double) store.getTotalSpace();
            double used = size - (double) store.getUnallocatedSpace();
            double available = (double) store.getUsableSpace();
            List<Label> labels = List.of(new Label("path", dataDirectory.toString()));
            return List.of(
                    new Reading("host.disk.size", size, labels),
                    new Reading("host.disk.used", used, labels),
                    new Reading("host.disk.available", available, labels),
                    new Reading("host.disk.used_percent", used == 0 ? 0 : 100 * used / (used + available), labels));
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", e.toString()).log("failed to read disk statistics");
            return List.of();
        }
    }
}

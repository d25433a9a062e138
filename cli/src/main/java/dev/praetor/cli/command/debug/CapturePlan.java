package dev.praetor.cli.command.debug;

import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.format.IndentedJson;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a debug capture.
 *
 * @param version the agent's version
 * @param interval the time between samples
 * @param duration the requested total duration
 * @param targets the data to capture, in command-line order
 */
record CapturePlan(String version, Duration interval, Duration duration, List<String> targets) {

    /** All valid capture targets. */
    static final List<String> TARGETS = List.of("metrics", "logs", "pprof", "host", "agent", "members");

    /** Consul adds this to the duration, so that the last interval is complete. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    boolean has(String target) {
        return targets.contains(target);
    }

    /** Whether any target (logs, metrics or profiles) needs the full duration. The others are captured immediately. */
    boolean hasDynamicTargets() {
        return has("metrics") || has("logs") || has("pprof");
    }

    /** The duration with a margin for the last interval. */
    Duration totalDuration() {
        return duration.plus(MARGIN);
    }

    /** The content of {@code index.json}. */
    byte[] index() {
        Map<String, Object> index = new LinkedHashMap<>();
        index.put("Version", 1);
        index.put("AgentVersion", version);
        index.put("Interval", GoDuration.format(interval));
        index.put("Duration", GoDuration.format(totalDuration()));
        index.put("Targets", targets);
        return IndentedJson.write(index, "\t");
    }
}

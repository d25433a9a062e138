package dev.praetor.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A health check for a service instance.
 *
 * {@snippet lang = java :
 * Service web = Service.named("web").port(8080).check(Check.http("/health").every(Duration.ofSeconds(5)));
 * Service worker = Service.named("worker").check(Check.heartbeat(() -> true));
 * }
 *
 * <p>Immutable: {@link #every} returns a copy.
 */
public final class Check {

    private final String path;
    private final Optional<BooleanSupplier> healthy;
    private final Duration interval;

    private Check(String path, Optional<BooleanSupplier> healthy, Duration interval) {
        this.path = path;
        this.healthy = healthy;
        this.interval = interval;
    }

    /**
     * Returns a check in which the agent requests a path from the instance, every 10 seconds by default. The endpoint
     * must return a 2xx status.
     *
     * @param path the path to request, such as {@code /health}
     * @return the check
     */
    public static Check http(String path) {
        return new Check(path, Optional.empty(), Duration.ofSeconds(10));
    }

    /**
     * Returns a TTL check in which the client reports its own health, every 4 seconds by default. Use it for instances
     * that no agent can reach. The check turns critical after three intervals without a report.
     *
     * @param healthy called before each report; an exception counts as {@code false}
     * @return the check
     */
    public static Check heartbeat(BooleanSupplier healthy) {
        return new Check("", Optional.of(healthy), Duration.ofSeconds(4));
    }

    /**
     * Returns a copy of this check with a different interval.
     *
     * @param time the interval, at least one second
     * @return the new check
     */
    public Check every(Duration time) {
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("The check interval must be at least one second, got " + time + ".");
        }
        return new Check(path, healthy, time);
    }

    /**
     * Returns the path that the agent requests.
     *
     * @return the path, or an empty string for a heartbeat check
     */
    public String path() {
        return path;
    }

    /**
     * Returns the function that the client calls before each report.
     *
     * @return the function, or empty for an HTTP check
     */
    public Optional<BooleanSupplier> healthy() {
        return healthy;
    }

    /**
     * Returns the time between two checks.
     *
     * @return the interval
     */
    public Duration interval() {
        return interval;
    }
}

package dev.praetor.model.heartbeat;

import java.time.Duration;

/**
 * The timings that follow from {@code heartbeat_timeout}, the time within which a dead agent turns critical. The comments
 * give the values for the default of 20 s.
 */
public record HeartbeatTimings(Duration timeout) {

    public static final HeartbeatTimings DEFAULT = new HeartbeatTimings(Duration.ofSeconds(20));
    public static final Duration MIN_TIMEOUT = Duration.ofSeconds(5);
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    /** How often servers check their timers. */
    public static final Duration TICK = Duration.ofMillis(250);

    /** How long a server holds a heartbeat, and so the time between heartbeats: 5 s. */
    public Duration interval() {
        return percent(25);
    }

    /** How late a response from a server or the leader may be before the sender gives up on it: 3 s. */
    public Duration patience() {
        return percent(15);
    }

    /** The silence after which a heartbeat is late: 8 s. */
    public Duration overdue() {
        return interval().plus(patience());
    }

    /** How long the heartbeat of a known agent waits for its token to be resolved: 1 s. */
    public Duration tokenWait() {
        return percent(5);
    }

    /** The longest time for which failures pause after most agents have become overdue together: 60 s. */
    public Duration maxPause() {
        return percent(300);
    }

    /** The silence after which an agent has failed: 18 s. That leaves time to report and store the failure. */
    public Duration expiry() {
        return percent(90);
    }

    /** The longest time between a server's reports to the leader: 1 s. */
    public Duration reportInterval() {
        return percent(5);
    }

    /** The silence after which the leader ends a server's session: 4 s. */
    public Duration sessionTimeout() {
        return percent(20);
    }

    private Duration percent(int share) {
        return Duration.ofMillis(timeout.toMillis() * share / 100);
    }
}

package dev.praetor.rpc.select;

import dev.praetor.base.time.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The times of an agent's server checks, in nanoseconds. Pure, and owned by the caller's thread. */
final class Pacing {

    /** The shortest time after which a call or a probe counts as slow. */
    static final Duration MIN_TIMEOUT = Duration.ofMillis(300);

    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);
    private static final int ROUND_TRIPS = 4;

    /** A switch within this time of the previous one doubles the timeout. */
    private static final Duration SWITCH_WINDOW = Duration.ofSeconds(20);

    private static final Duration MIN_JITTER = Duration.ofMillis(100);
    private static final Duration JITTER_PER_MEMBER = Duration.ofMillis(1);

    /** Leaves DNS the time to detect an outage before a resolver's timeout. */
    private static final Duration MAX_JITTER = Duration.ofMillis(1500);

    /** Up to this size, the servers can accept a handshake from every agent within a few seconds. */
    private static final int SMALL_DATACENTER = 1000;

    private static final Duration SEARCH_DELAY_PER_MEMBER = Duration.ofNanos(200_000);

    /** With its jitter, a search then comes about when a heartbeat is overdue, which also causes a handshake. */
    private static final Duration MAX_SEARCH_DELAY = Duration.ofSeconds(3);

    private static final Duration MIN_PROBE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_PROBE_INTERVAL = Duration.ofSeconds(30);

    /** Limits a datacenter to about 200 routine probes a second. */
    private static final Duration PROBE_INTERVAL_PER_MEMBER = Duration.ofMillis(5);

    private static final Backoff BETWEEN_ROUNDS = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(2));

    private final Network network;
    private final ServerChoice servers;
    private final RandomGenerator random;
    private long roundTrip;
    private int recentSwitches;
    private long switchedAt;

    Pacing(Network network, ServerChoice servers, RandomGenerator random) {
        this.network = network;
        this.servers = servers;
        this.random = random;
    }

    /** Adapts a time that suits a LAN to the network. */
    long scaled(Duration time) {
        return time.toNanos() * (network == Network.WAN ? 2 : 1);
    }

    /** Returns the time after which a call or a probe counts as slow. */
    long timeout(long now) {
        Duration base = Duration.ofNanos(Math.max(scaled(MIN_TIMEOUT), ROUND_TRIPS * roundTrip));
        return new Backoff(base, MAX_TIMEOUT).exact(switchesUntil(now)).toNanos();
    }

    private int switchesUntil(long now) {
        return now - switchedAt < SWITCH_WINDOW.toNanos() ? recentSwitches : 0;
    }

    void switched(long now) {
        recentSwitches = switchesUntil(now) + 1;
        switchedAt = now;
    }

    /** Adds a sample. One long pause says little about the network, so it moves the estimate only slightly. */
    void roundTrip(long nanos) {
        roundTrip += (Math.min(nanos, 2 * roundTrip + scaled(MIN_TIMEOUT)) - roundTrip) / 4;
    }

    long jitter() {
        return random.nextLong(perMember(JITTER_PER_MEMBER, MIN_JITTER, MAX_JITTER));
    }

    /** Returns how much longer an agent of a large datacenter waits before it opens connections to other servers. */
    long searchDelay() {
        long delay = Math.min(
                SEARCH_DELAY_PER_MEMBER.toNanos() * (servers.members() - SMALL_DATACENTER), MAX_SEARCH_DELAY.toNanos());
        return delay <= 0 ? 0 : delay + random.nextLong(delay);
    }

    /** Like {@link #searchDelay}, once the server's own probe has failed, so that the search is certainly needed. */
    long crashDelay() {
        return servers.spreadsReconnects() ? searchDelay() : 0;
    }

    /** Returns the time between routine probes of a server that has only parked calls. */
    long probeInterval() {
        return perMember(PROBE_INTERVAL_PER_MEMBER, Duration.ofNanos(scaled(MIN_PROBE_INTERVAL)), MAX_PROBE_INTERVAL);
    }

    long pauseAfter(int failedRounds) {
        return BETWEEN_ROUNDS.jitteredBelow(failedRounds, random).toNanos() + jitter();
    }

    private long perMember(Duration each, Duration min, Duration max) {
        return Math.clamp(each.toNanos() * servers.members(), min.toNanos(), max.toNanos());
    }
}

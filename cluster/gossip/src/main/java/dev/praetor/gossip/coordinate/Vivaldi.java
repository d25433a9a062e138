package dev.praetor.gossip.coordinate;

import dev.praetor.model.catalog.Coord;
import dev.praetor.model.coordinate.Coordinates;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Maintains this member's network coordinate from measured round-trip times (wire-gossip.md section 8; Dabek et al.,
 * "Vivaldi: A Decentralized Network Coordinate System", with the height, adjustment and gravity of Ledlie et al.,
 * "Network Coordinates in the Wild"). Confined to the pool's thread.
 */
public final class Vivaldi {

    private static final double ERROR_GAIN = 0.25;
    private static final double FORCE_GAIN = 0.25;
    private static final double GRAVITY = 150;
    private static final int ADJUSTMENT_SAMPLES = 20;
    private static final int LATENCY_SAMPLES = 3;
    private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(10);
    private static final double NANOS = 1e9;

    private final RandomGenerator random;
    private final Map<String, double[]> latencies = new HashMap<>();
    private final double[] adjustments = new double[ADJUSTMENT_SAMPLES];
    private int nextAdjustment;
    private Point position = Point.ORIGIN;
    private int resets;

    /** Starts at the origin. */
    public Vivaldi(RandomGenerator random) {
        this.random = random;
    }

    public Coord coordinate() {
        return position.coord();
    }

    /** Returns how many times the coordinate became invalid and was reset. */
    public int resets() {
        return resets;
    }

    /** Sets the coordinate. For tests. */
    void position(Coord coord) {
        position = Point.of(coord);
    }

    /** Discards the latency samples of a member. */
    public void forget(String node) {
        latencies.remove(node);
    }

    /**
     * Updates the coordinate from the round-trip time to another member.
     *
     * @return the reason the sample was rejected, or an empty string if it was used
     */
    public String update(String node, Coord other, Duration roundTrip) {
        if (!Coordinates.isCompatible(other)) {
            return "dimensions aren't compatible";
        }
        Point remote = Point.of(other);
        if (!remote.isFinite()) {
            return "coordinate isn't valid";
        }
        if (roundTrip.isNegative() || roundTrip.compareTo(MAX_ROUND_TRIP) > 0) {
            return "round trip time not in valid range, duration " + roundTrip
                    + " is not a positive value less than 10s";
        }
        double seconds = median(node, roundTrip.toNanos() / NANOS);
        attract(remote, seconds);
        adjust(remote, seconds);
        double fromOrigin = Point.ORIGIN.distance(position) / GRAVITY;
        position = position.applyForce(-1.0 * (fromOrigin * fromOrigin), Point.ORIGIN, random);
        if (!position.isFinite()) {
            resets++;
            position = Point.ORIGIN;
        }
        return "";
    }

    /** Records a sample and returns the median of the node's recent samples. */
    private double median(String node, double seconds) {
        double[] before = latencies.getOrDefault(node, new double[0]);
        int retained = Math.min(before.length, LATENCY_SAMPLES - 1);
        double[] samples = Arrays.copyOfRange(before, before.length - retained, before.length + 1);
        samples[retained] = seconds;
        latencies.put(node, samples);
        double[] sorted = samples.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    private void attract(Point remote, double measured) {
        double seconds = Math.max(measured, Point.ZERO_THRESHOLD);
        double distance = position.distance(remote);
        double wrongness = Math.abs(distance - seconds) / seconds;
        double weight = position.error() / Math.max(position.error() + remote.error(), Point.ZERO_THRESHOLD);
        double error = ERROR_GAIN * weight * wrongness + position.error() * (1 - ERROR_GAIN * weight);
        double force = FORCE_GAIN * weight * (seconds - distance);
        position = position.withError(Math.min(error, Point.MAX_ERROR)).applyForce(force, remote, random);
    }

    private void adjust(Point remote, double seconds) {
        adjustments[nextAdjustment] = seconds - position.rawDistance(remote);
        nextAdjustment = (nextAdjustment + 1) % ADJUSTMENT_SAMPLES;
        double sum = 0;
        for (double sample : adjustments) {
            sum += sample;
        }
        position = position.withAdjustment(sum / (2.0 * ADJUSTMENT_SAMPLES));
    }
}

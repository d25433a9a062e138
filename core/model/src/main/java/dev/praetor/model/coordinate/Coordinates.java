package dev.praetor.model.coordinate;

import dev.praetor.model.catalog.Coord;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calculations on serf's Vivaldi coordinates (semantics.md 7.1, wire-gossip.md section 8). Pure. */
public final class Coordinates {

    private static final int DIMENSIONS = 8;
    private static final double INITIAL_ERROR = 1.5;
    private static final double MIN_HEIGHT = 10e-6;
    private static final double NANOS = 1e9;

    private static final Coord ORIGIN = new Coord(Collections.nCopies(DIMENSIONS, 0.0), INITIAL_ERROR, 0, MIN_HEIGHT);

    private Coordinates() {}

    /** Returns the initial coordinate of a node. */
    public static Coord origin() {
        return ORIGIN;
    }

    /** Returns whether a coordinate has the expected number of dimensions. */
    public static boolean isCompatible(@Nullable Coord coord) {
        if (coord == null) {
            return false;
        }
        List<Double> vector = coord.vec();
        return vector != null && vector.size() == DIMENSIONS;
    }

    /**
     * Estimates the round-trip time in seconds, truncated to nanoseconds. Returns infinity if a coordinate is missing,
     * incompatible or out of range.
     */
    public static double distance(@Nullable Coord from, @Nullable Coord to) {
        if (from == null || to == null || !isCompatible(from) || !isCompatible(to)) {
            return Double.POSITIVE_INFINITY;
        }
        double raw = euclideanDistance(from.vec(), to.vec()) + from.height() + to.height();
        double adjusted = raw + from.adjustment() + to.adjustment();
        double nanos = (adjusted > 0 ? adjusted : raw) * NANOS;
        if (Double.isNaN(nanos) || Math.abs(nanos) >= Long.MAX_VALUE) {
            return Double.POSITIVE_INFINITY;
        }
        return (long) nanos / NANOS;
    }

    private static double euclideanDistance(@Nullable List<Double> left, @Nullable List<Double> right) {
        if (left == null || right == null) {
            return Double.NaN;
        }
        double sum = 0;
        for (int dimension = 0; dimension < DIMENSIONS; dimension++) {
            double difference = left.get(dimension) - right.get(dimension);
            sum += difference * difference;
        }
        return Math.sqrt(sum);
    }
}

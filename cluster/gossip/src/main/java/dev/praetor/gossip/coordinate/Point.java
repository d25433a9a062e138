package dev.praetor.gossip.coordinate;

import dev.praetor.model.catalog.Coord;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A Vivaldi coordinate with eight dimensions and a height, in seconds (wire-gossip.md section 8). Immutable; the array
 * is never modified.
 */
record Point(double[] vector, double error, double adjustment, double height) {

    static final int DIMENSIONS = 8;
    static final double MAX_ERROR = 1.5;
    static final double MIN_HEIGHT = 10e-6;

    /** The threshold below which a value counts as zero. */
    static final double ZERO_THRESHOLD = 1e-6;

    private static final double NANOS = 1e9;

    static final Point ORIGIN = new Point(new double[DIMENSIONS], MAX_ERROR, 0, MIN_HEIGHT);

    /** Converts a coordinate, which must have the same number of dimensions. */
    static Point of(Coord coord) {
        double[] vector = new double[DIMENSIONS];
        List<Double> values = coord.vec();
        for (int dimension = 0; values != null && dimension < DIMENSIONS; dimension++) {
            vector[dimension] = values.get(dimension);
        }
        return new Point(vector, coord.error(), coord.adjustment(), coord.height());
    }

    Coord coord() {
        List<Double> values = new ArrayList<>(DIMENSIONS);
        for (double value : vector) {
            values.add(value);
        }
        return new Coord(List.copyOf(values), error, adjustment, height);
    }

    boolean isFinite() {
        for (double value : vector) {
            if (!Double.isFinite(value)) {
                return false;
            }
        }
        return Double.isFinite(error) && Double.isFinite(adjustment) && Double.isFinite(height);
    }

    /** Returns the distance in seconds, without adjustments. */
    double rawDistance(Point other) {
        return length(difference(other)) + height + other.height;
    }

    /** Returns the adjusted distance in seconds, truncated to nanoseconds like a Go duration. */
    double distance(Point other) {
        double raw = rawDistance(other);
        double adjusted = raw + adjustment + other.adjustment;
        long nanos = (long) ((adjusted > 0 ? adjusted : raw) * NANOS);
        long wholeSeconds = nanos / 1_000_000_000;
        return wholeSeconds + nanos % 1_000_000_000 / NANOS;
    }

    /** Returns the result of applying a force that pushes this point away from {@code other}. */
    Point applyForce(double force, Point other, RandomGenerator random) {
        double[] unit = difference(other);
        double distance = length(unit);
        if (distance > ZERO_THRESHOLD) {
            scale(unit, 1 / distance);
        } else {
            unit = randomUnit(random);
        }
        double[] moved = new double[DIMENSIONS];
        for (int dimension = 0; dimension < DIMENSIONS; dimension++) {
            moved[dimension] = vector[dimension] + unit[dimension] * force;
        }
        double newHeight = distance > ZERO_THRESHOLD
                ? Math.max((height + other.height) * force / distance + height, MIN_HEIGHT)
                : height;
        return new Point(moved, error, adjustment, newHeight);
    }

    Point withError(double changed) {
        return new Point(vector, changed, adjustment, height);
    }

    Point withAdjustment(double changed) {
        return new Point(vector, error, changed, height);
    }

    private double[] difference(Point other) {
        double[] difference = new double[DIMENSIONS];
        for (int dimension = 0; dimension < DIMENSIONS; dimension++) {
            difference[dimension] = vector[dimension] - other.vector[dimension];
        }
        return difference;
    }

    private static double length(double[] vector) {
        double sum = 0;
        for (double value : vector) {
            sum += value * value;
        }
        return Math.sqrt(sum);
    }

    private static void scale(double[] vector, double factor) {
        for (int dimension = 0; dimension < vector.length; dimension++) {
            vector[dimension] *= factor;
        }
    }

    private static double[] randomUnit(RandomGenerator random) {
        double[] unit = new double[DIMENSIONS];
        for (int dimension = 0; dimension < DIMENSIONS; dimension++) {
            unit[dimension] = random.nextDouble() - 0.5;
        }
        double length = length(unit);
        if (length > ZERO_THRESHOLD) {
            scale(unit, 1 / length);
            return unit;
        }
        double[] first = new double[DIMENSIONS];
        first[0] = 1;
        return first;
    }
}

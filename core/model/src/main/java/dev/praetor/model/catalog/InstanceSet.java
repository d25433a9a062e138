package dev.praetor.model.catalog;

import java.util.List;

/**
 * Instances of one service, with its protect threshold.
 *
 * @param threshold 0 if there is none. An empty set has none, so a token that sees no instance does not learn it
 * @param isProtected whether a health filter was skipped because of the threshold
 */
public record InstanceSet(List<CheckServiceNode> instances, double threshold, boolean isProtected) {
    public InstanceSet(List<CheckServiceNode> instances, double threshold) {
        this(instances, instances.isEmpty() ? 0 : threshold, false);
    }

    /** Replaces the instances. Returns this set for the same list, so that views keep sharing their encodings. */
    @SuppressWarnings("ReferenceEquality") // filters return the same list if they remove nothing
    public InstanceSet with(List<CheckServiceNode> others) {
        return others == instances ? this : new InstanceSet(others, threshold);
    }
}

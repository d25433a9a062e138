package dev.praetor.model.feature;

import dev.praetor.model.wire.GoStruct;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A datacenter's cluster version, and the features that it has stored.
 *
 * @param oldestRelease the oldest release that has them all; empty if there are none
 * @param features the newest first
 */
@GoStruct("FeatureUsage")
public record FeatureUsage(String oldestRelease, @Nullable List<UsedFeature> features, int clusterVersion) {
    private static final String UNKNOWN = "unknown";

    public static FeatureUsage of(Collection<String> names) {
        List<UsedFeature> features = names.stream()
                .map(name -> ClusterVersion.NEWEST
                        .features()
                        .filter(feature -> feature.name().equals(name))
                        .findFirst()
                        .orElse(new UsedFeature(name, UNKNOWN)))
                .sorted(Comparator.comparing(FeatureUsage::version, Arrays::compare)
                        .reversed()
                        .thenComparing(UsedFeature::name))
                .toList();
        return new FeatureUsage(
                features.isEmpty() ? "" : features.getFirst().since(),
                features,
                ClusterVersion.of(names).number());
    }

    private static int[] version(UsedFeature feature) {
        return feature.since().equals(UNKNOWN)
                ? new int[] {Integer.MAX_VALUE}
                : Arrays.stream(feature.since().split("\\.", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray();
    }
}

package dev.praetor.base.metrics;

import java.util.List;
import java.util.function.Function;

/**
 * The series of a gauge that one reader may see. There are thousands, so the encoders format a service's name once, and
 * the other label once for all services.
 *
 * @param variants the label that follows the service's in each of its series; empty for one series without a second label
 */
record RestrictedGauge(String name, List<Label> variants, List<RestrictedSeries> series) {

    /** Formats the labels that follow the service's, for each value of a series. */
    <T> List<T> formatVariants(Function<List<Label>, T> format) {
        return variants.isEmpty()
                ? List.of(format.apply(List.of()))
                : variants.stream().map(label -> format.apply(List.of(label))).toList();
    }
}

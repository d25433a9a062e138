package dev.praetor.base.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The series of a gauge for one service, which not every reader may know about.
 *
 * @param values one for each of the gauge's variants, or a single one if it has none
 */
public record RestrictedSeries(String service, List<Integer> values) {

    static final String LABEL = "service";

    /** Returns the readable series, sorted and with truncated names. Of those that become equal, the last is kept. */
    static List<RestrictedSeries> select(List<RestrictedSeries> all, Predicate<String> readable) {
        List<RestrictedSeries> sorted = new ArrayList<>(all.size());
        for (RestrictedSeries each : all) {
            if (readable.test(each.service)) {
                sorted.add(new RestrictedSeries(Id.truncate(each.service), each.values));
            }
        }
        sorted.sort(Comparator.comparing(RestrictedSeries::service));
        List<RestrictedSeries> distinct = new ArrayList<>(sorted.size());
        for (RestrictedSeries each : sorted) {
            if (!distinct.isEmpty() && distinct.getLast().service.equals(each.service)) {
                distinct.removeLast();
            }
            distinct.add(each);
        }
        return distinct;
    }
}

package dev.praetor.base.metrics;

import java.util.ArrayList;
import java.util.List;

/** Orders the series of one gauge by their labels, which all have the same names. Pure. */
final class SeriesOrder {

    private SeriesOrder() {}

    /** Returns the series within the limits of an {@link Id}, sorted. Of those that the limits make equal, the last is kept. */
    static List<RestrictedSeries> distinct(List<RestrictedSeries> series) {
        List<RestrictedSeries> sorted = new ArrayList<>(series);
        sorted.replaceAll(SeriesOrder::limited);
        sorted.sort(SeriesOrder::compare);
        List<RestrictedSeries> distinct = new ArrayList<>(sorted.size());
        for (RestrictedSeries each : sorted) {
            if (!distinct.isEmpty() && compare(distinct.getLast(), each) == 0) {
                distinct.removeLast();
            }
            distinct.add(each);
        }
        return distinct;
    }

    private static RestrictedSeries limited(RestrictedSeries series) {
        List<Label> labels = series.labels();
        for (int i = 0; i < labels.size(); i++) {
            if (labels.get(i).value().length() > Id.MAX_LENGTH) {
                return new RestrictedSeries(
                        series.subject(),
                        Id.of(Kind.GAUGE, "", labels.toArray(Label[]::new)).labels(),
                        series.value());
            }
        }
        return series;
    }

    private static int compare(RestrictedSeries left, RestrictedSeries right) {
        int order = 0;
        for (int i = 0; order == 0 && i < left.labels().size(); i++) {
            order = left.labels().get(i).value().compareTo(right.labels().get(i).value());
        }
        return order;
    }
}

package dev.praetor.base.metrics;

import java.util.List;

/**
 * One series of a gauge that is computed for a single scrape, because it depends on the scraper's permissions.
 *
 * @param name excludes the prefix
 */
public record GaugeValue(String name, List<Label> labels, double value) {}

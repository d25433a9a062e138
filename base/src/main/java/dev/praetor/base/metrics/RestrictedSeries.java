package dev.praetor.base.metrics;

import java.util.List;

/**
 * One value of a gauge whose labels name something that not every reader may know about.
 *
 * @param subject the name that the reader needs permission for
 */
public record RestrictedSeries(String subject, List<Label> labels, double value) {}

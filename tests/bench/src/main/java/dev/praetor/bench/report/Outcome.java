package dev.praetor.bench.report;

import java.util.List;

/** The results of a run that can fail, such as one in which no request may be lost. */
public record Outcome(List<Measurement> results, boolean passed) {}

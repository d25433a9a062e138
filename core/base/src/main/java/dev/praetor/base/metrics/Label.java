package dev.praetor.base.metrics;

/** A metric label. */
public record Label(String name, String value) {}

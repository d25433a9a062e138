package dev.praetor.model.config;

/** The kind and name of a config entry. */
public record EntryId(String kind, String name) {}

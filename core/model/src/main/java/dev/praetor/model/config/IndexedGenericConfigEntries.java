package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import java.util.List;

/** A response listing entries of several kinds. */
public record IndexedGenericConfigEntries(List<ConfigEntry> entries, QueryMeta meta) implements OrderedResponse {}

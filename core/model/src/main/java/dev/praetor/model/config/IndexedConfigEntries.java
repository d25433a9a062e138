package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import java.util.List;

/**
 * A response listing the entries of a kind, sorted by name.
 *
 * @param kind empty if the list contains all kinds
 */
public record IndexedConfigEntries(String kind, List<ConfigEntry> entries, QueryMeta meta) implements OrderedResponse {}

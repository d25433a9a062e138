package dev.praetor.model.config;

import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.request.OrderedResponse;
import dev.praetor.model.request.QueryMeta;
import org.jspecify.annotations.Nullable;

/** The response to a config entry lookup. The entry is {@code null} if it does not exist. */
public record ConfigEntryResponse(@Nullable ConfigEntry entry, QueryMeta meta) implements OrderedResponse {}

package dev.praetor.server.auth.method;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A verified identity, as binding rules see it.
 *
 * @param selectable the fields available to selectors, by top-level name ({@link SelectorNames}): strings, lists and
 *     maps
 * @param projected the values for {@code ${name}} in bind names, by full name
 */
public record Identity(Map<String, @Nullable Object> selectable, Map<String, String> projected) {}

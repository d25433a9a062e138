package dev.praetor.client;

import java.util.SortedMap;

/**
 * One version of the keys under a prefix.
 *
 * {@snippet lang = java :
 * KeySnapshot keys = client.configuration("myapp/config").watchSnapshots().current();
 * System.out.println(keys.values().size() + " keys at index " + keys.index());
 * }
 *
 * @param values the values by full key name
 * @param index the index to pass to a {@link ConfigReporter}
 */
public record KeySnapshot(SortedMap<String, String> values, long index) {}

package dev.praetor.model.wire;

import java.util.List;

/**
 * The result of {@link LooseReader}.
 *
 * @param unknownKeys the paths of keys that match no field, such as {@code Sources[0].Bogus}
 */
public record LooseValue<T>(T value, List<String> unknownKeys) {}

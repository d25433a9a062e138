package dev.praetor.envoy.common;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Helpers for immutable lists. */
public final class Lists {
    private Lists() {}

    public static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    public static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

package dev.praetor.state.config;

import dev.praetor.model.config.RecordingLookup;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.List;

/** A query result with the rows that it depends on. */
public record Tracked<T>(T value, Interest interest) {

    /** Returns a result that depends on the entries read through a lookup, and on other rows. */
    public static <T> Tracked<T> of(T value, RecordingLookup entries, Interest... others) {
        List<Interest> parts = new ArrayList<>(List.of(others));
        entries.reads().forEach(id -> parts.add(new Interest.Entry(Scope.LOCAL, id.kind(), id.name())));
        return new Tracked<>(value, new Interest.AnyOf(parts.stream().distinct().toList()));
    }
}

package dev.praetor.agent.http.events;

import dev.praetor.model.follow.Overlap;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows to add or replace and the rows to remove, to get from one result to another. */
record Delta<R>(RowType<R> type, List<R> put, List<R> delete) {

    /** Compares two results. Only the rows between the first and the last difference are indexed. */
    static <R> Delta<R> between(RowType<R> type, List<R> before, List<R> after) {
        Overlap overlap = Overlap.of(before, after);
        return compare(type, overlap.middle(before), overlap.middle(after), (old, row) -> !row.equals(old));
    }

    /** Compares the past read at an index with a later result. */
    static <R> Delta<R> since(RowType<R> type, @Unsigned long index, List<R> past, List<R> current) {
        return compare(type, past, current, (old, row) -> type.changedAfter(index, old, row));
    }

    private interface Comparison<R> {
        boolean differs(@Nullable R old, R row);
    }

    private static <R> Delta<R> compare(RowType<R> type, List<R> before, List<R> after, Comparison<R> comparison) {
        Map<Object, R> remaining = LinkedHashMap.newLinkedHashMap(before.size());
        before.forEach(row -> remaining.put(type.identity(row), row));
        List<R> put = new ArrayList<>();
        for (R row : after) {
            if (comparison.differs(remaining.remove(type.identity(row)), row)) {
                put.add(row);
            }
        }
        return new Delta<>(type, put, List.copyOf(remaining.values()));
    }

    /** Returns the {@code snapshot} event of a result. */
    static <R> byte[] snapshot(RowType<R> type, List<R> rows, @Unsigned long id) {
        return new Delta<>(type, rows, List.of()).encode("snapshot", id);
    }

    /** Returns the {@code delta} event, or no bytes if nothing changed. */
    byte[] event(@Unsigned long id) {
        return put.isEmpty() && delete.isEmpty() ? new byte[0] : encode("delta", id);
    }

    private byte[] encode(String name, @Unsigned long id) {
        JsonWriter out = new JsonWriter();
        out.beginObject();
        out.key("Put");
        out.beginArray();
        put.forEach(row -> type.write(row, out));
        out.endArray();
        out.key("Delete");
        out.beginArray();
        for (R row : delete) {
            out.beginObject();
            type.writeIdentity(row, out);
            out.endObject();
        }
        out.endArray();
        out.endObject();
        return Events.event(Events.start(name, id), out);
    }
}

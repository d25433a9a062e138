package dev.praetor.state.system;

import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Table;

/** The state's bookkeeping tables. */
public final class SystemTables {

    public static final Table<Mark> MARKS =
            new Table<>(8, "marks", Mark.FORM, mark -> markKey(mark.kind(), mark.name()), Mark::index);

    /** In the order of their indexes. */
    public static final Table<Extinction> EXTINCTIONS = new Table<>(
            9,
            "extinctions",
            Extinction.FORM,
            extinction -> new KeyBuilder()
                    .number(extinction.index())
                    .raw(extinction.kind().code())
                    .text(extinction.name())
                    .build(),
            Extinction::index);

    public static final Table<Counter> COUNTERS =
            new Table<>(10, "counters", Counter.FORM, counter -> counterKey(counter.name()), Counter::value);

    private SystemTables() {}

    static byte[] markKey(MarkKind kind, String name) {
        return new KeyBuilder().raw(kind.code()).text(name).build();
    }

    static byte[] counterKey(String name) {
        return new KeyBuilder().text(name).build();
    }
}

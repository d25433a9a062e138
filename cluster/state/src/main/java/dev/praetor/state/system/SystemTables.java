package dev.praetor.state.system;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;
import java.util.function.Consumer;

/** The state's bookkeeping tables. */
public final class SystemTables {

    public static final Table<Mark> MARKS = new Table<Mark>(
                    8,
                    "marks",
                    ClusterVersion.BASELINE,
                    Mark.CODEC,
                    mark -> markKey(Scope.LOCAL, mark.kind(), mark.name()),
                    Mark::index)
            .withInterests(SystemTables::markInterests);

    /** In the order of their indexes. */
    public static final Table<Extinction> EXTINCTIONS = new Table<>(
            9,
            "extinctions",
            ClusterVersion.BASELINE,
            Extinction.CODEC,
            SystemTables::extinctionKey,
            Extinction::index);

    public static final Table<Counter> COUNTERS = new Table<>(
            10,
            "counters",
            ClusterVersion.BASELINE,
            Counter.CODEC,
            counter -> counterKey(counter.name()),
            Counter::value);

    private SystemTables() {}

    public static byte[] markKey(Scope scope, MarkKind kind, String name) {
        return new KeyBuilder(scope).raw(kind.code()).text(name).build();
    }

    static byte[] counterKey(String name) {
        return new KeyBuilder().text(name).build();
    }

    public static byte[] extinctionKey(Extinction extinction) {
        return new KeyBuilder()
                .number(extinction.index())
                .raw(extinction.kind().code())
                .text(extinction.name())
                .build();
    }

    /** Raising a mark wakes the watchers of its subject; reaping it does not. */
    private static void markInterests(Change<Mark> change, Consumer<Interest> visitor) {
        Mark raised = change.after();
        if (raised != null) {
            visitor.accept(raised.kind().interest(Scope.LOCAL, raised.name()));
        }
    }
}

package dev.praetor.state.database;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.Table;
import java.util.List;

/** The tables of the {@link DatabaseArbiter}. A restore does not rewind the databases, so it keeps both. */
public final class DatabaseTables {

    /** The highest timeline that a service has listed for a system, and the index at which it first did. */
    record Timeline(
            String service,
            String system,
            long number,
            @Unsigned long index) {}

    static final Table<Database> DATABASES = new Table<>(
            49,
            "databases",
            ClusterVersion.V5,
            Database.CODEC,
            row -> databaseKey(row.node(), row.serviceId(), row.checkId()),
            _ -> 0);

    static final Index<Database> BY_SYSTEM = DATABASES.index(row -> new KeyBuilder()
            .text(row.report().system())
            .name(row.node())
            .name(row.serviceId())
            .name(row.checkId())
            .build());

    static final Table<Timeline> TIMELINES = new Table<>(
            50,
            "database_timelines",
            ClusterVersion.V5,
            RowCodec.of(
                    (row, out) -> {
                        out.string(row.service());
                        out.string(row.system());
                        out.uint64(row.number());
                        out.uint64(row.index());
                    },
                    in -> new Timeline(in.string(), in.string(), in.uint64(), in.uint64())),
            row -> timelineKey(row.service(), row.system()),
            _ -> 0);

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.preserved(DATABASES), TableDescriptor.preserved(TIMELINES)), List.of());

    private DatabaseTables() {}

    /** Returns whether a table is one of these. Checks and a fixed limit bound their rows. */
    public static boolean includes(Table<?> table) {
        return table.equals(DATABASES) || table.equals(TIMELINES);
    }

    static byte[] databaseKey(String node, String serviceId, String checkId) {
        return new KeyBuilder().name(node).name(serviceId).name(checkId).build();
    }

    static byte[] timelineKey(String service, String system) {
        return new KeyBuilder().name(service).text(system).build();
    }
}

package dev.praetor.state.operator;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotConfigCodec;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import org.jspecify.annotations.Nullable;

/** The autopilot settings table, which has one row once a leader has written it. */
public final class AutopilotTable {

    private static final byte[] KEY = new KeyBuilder().build();

    public static final Table<AutopilotConfig> AUTOPILOT = new Table<>(
            12,
            "autopilot-config",
            ClusterVersion.BASELINE,
            RowCodec.of(AutopilotConfigCodec.INSTANCE),
            config -> KEY,
            config -> config.raftIndex().modifyIndex());

    private AutopilotTable() {}

    /** Returns the settings, or null if they have not been written yet. */
    public static @Nullable AutopilotConfig read(StateReader state) {
        return state.table(AUTOPILOT).rows().get(KEY);
    }
}

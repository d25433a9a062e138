package dev.praetor.state.config;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.ConfigEntryRequestCodec;
import dev.praetor.model.config.batch.ConfigBatchRequestCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The config entry table and its commands. */
public final class ConfigEntryStateModule {

    /** Writes or deletes a config entry. Returns a {@link Boolean}, or nothing for an unconditional delete. */
    public static final CommandType CONFIG_ENTRY = CommandType.of(
            "CONFIG_ENTRY",
            22,
            ClusterVersion.BASELINE,
            ConfigEntryRequestCodec.INSTANCE,
            new ApplyConfigEntry(),
            "fsm.config_entry",
            ConfigEntryRequest::op);

    /** Writes several config entries atomically; see {@link ApplyConfigBatch}. */
    public static final CommandType CONFIG_BATCH = CommandType.of(
                    "CONFIG_BATCH",
                    112,
                    ClusterVersion.V4,
                    ConfigBatchRequestCodec.INSTANCE,
                    new ApplyConfigBatch(),
                    "fsm.config_batch")
            .loading(Feature.MESH);

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.exported(ConfigTables.ENTRIES, RecordType.CONFIG_ENTRY)
                    .withIndexRow()),
            List.of(CONFIG_ENTRY, CONFIG_BATCH));

    private ConfigEntryStateModule() {}
}

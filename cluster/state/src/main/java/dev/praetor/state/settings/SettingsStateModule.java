package dev.praetor.state.settings;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.SettingsUpdateCodec;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.system.SystemMetadata;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.SharedSchedules;
import java.util.List;
import java.util.Objects;

/** The table and command for the settings that the cluster owns. */
public final class SettingsStateModule {

    /** Replaces the stored settings and their export. Returns false, and changes nothing, if the update is outdated. */
    public static final CommandType UPDATE_SETTINGS = CommandType.of(
            "UPDATE_SETTINGS",
            117,
            ClusterVersion.V4,
            SettingsUpdateCodec.INSTANCE,
            SettingsStateModule::update,
            "fsm.settings");

    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.preserved(SettingsTable.SETTINGS)), List.of(UPDATE_SETTINGS));

    private SettingsStateModule() {}

    private static Object update(SettingsUpdate update, Transaction transaction) {
        StoredSettings stored = Objects.requireNonNullElse(SettingsTable.stored(transaction), StoredSettings.NONE);
        if (!stored.equals(update.previous())
                || !SettingsTable.export(transaction).equals(update.previousExport())) {
            return false;
        }
        transaction.put(SettingsTable.SETTINGS, update.settings());
        if (update.export().isEmpty()) {
            SystemMetadata.remove(transaction, SettingsTable.EXPORT_KEY);
        } else {
            RaftIndex indexes = new RaftIndex(transaction.index(), transaction.index());
            SystemMetadata.put(
                    transaction, new SystemMetadataEntry(SettingsTable.EXPORT_KEY, update.export(), indexes));
        }
        // The first update includes this schedule, whose credentials must not outlive a later change.
        SharedSchedules.remove(transaction);
        return true;
    }
}

package dev.praetor.model.settings;

import dev.praetor.model.wire.GoStruct;

/**
 * Replaces the stored settings, unless they have changed since the leader read them.
 *
 * @param export the part of the settings that user snapshots carry, as a JSON object; empty for none
 * @param previous the stored settings that the leader read
 * @param previousExport the export that the leader read, which a restore replaces
 */
@GoStruct("SettingsUpdate")
public record SettingsUpdate(StoredSettings settings, String export, StoredSettings previous, String previousExport) {}

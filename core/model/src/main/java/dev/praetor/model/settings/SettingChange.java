package dev.praetor.model.settings;

import dev.praetor.model.wire.GoStruct;

/**
 * A change to a cluster setting. Values are formatted for display, without secrets.
 *
 * @param before empty if the setting had no value
 * @param after empty if the setting was removed
 */
@GoStruct("SettingChange")
public record SettingChange(String name, String before, String after) {}

package dev.praetor.protocol.settings;

import dev.praetor.model.settings.SettingsReport;
import java.util.Map;

/**
 * One version of a server's configuration, as the replication of cluster-owned settings needs it. Values are JSON, by
 * setting name. Implementations are thread-safe and never block.
 */
public interface LocalSettings {

    /** Returns a value that stays the same for as long as the server keeps its data directory. */
    String installation();

    /** Returns the cluster-owned settings that the server's files state. */
    Map<String, String> file();

    /** Returns whether user snapshots may carry a setting. */
    boolean isExported(String name);

    /** Puts the cluster's values into effect. Calls do not overlap, and may run on the apply thread. */
    void apply(Map<String, String> values);

    /** Describes the configuration under the cluster's values. */
    SettingsReport report(Map<String, String> values);
}

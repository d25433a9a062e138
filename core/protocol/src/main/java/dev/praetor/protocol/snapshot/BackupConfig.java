package dev.praetor.protocol.snapshot;

import java.util.function.Function;

/**
 * A server's own {@code snapshot_agent} block.
 *
 * @param settings its schedule as JSON, with any storage credentials; empty if it has none
 * @param disabled whether it sets {@code embedded = false}, so that the server inherits no schedule either
 * @param parser reads the settings of any server; throws {@link IllegalArgumentException} if they are invalid
 */
public record BackupConfig(String settings, boolean disabled, Function<String, BackupPlan> parser) {

    /** Omits the settings. */
    @Override
    public String toString() {
        return "BackupConfig[disabled=" + disabled + "]";
    }
}

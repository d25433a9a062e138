package dev.praetor.model.settings;

import dev.praetor.model.wire.GoStruct;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server's settings, for {@code doctor}. Values are formatted for display, without secrets.
 *
 * @param effective the values in use, for the settings that must be the same on all servers
 * @param overridden the values in the server's files that differ from the cluster's
 * @param unusable the names of the cluster's settings that this server rejects
 * @param agentlessSuspended whether it has cluster-owned instances but no settings for them
 * @param vaultIndex the modify index of the server's Vault CA configuration; 0 if it has none or is not migrating
 * @param vaultUnusable whether the server cannot use that configuration, such as for lack of a credential file
 * @param removed the names of the settings that were removed from the cluster
 * @param notRestored those of them that a restore has skipped
 */
@GoStruct("SettingsReport")
public record SettingsReport(
        @Nullable Map<String, String> effective,
        @Nullable Map<String, String> overridden,
        @Nullable List<String> unusable,
        boolean agentlessSuspended,
        long vaultIndex,
        boolean vaultUnusable,
        @Nullable List<String> removed,
        @Nullable List<String> notRestored) {

    public static final SettingsReport EMPTY = new SettingsReport(null, null, null, false);

    public SettingsReport(
            @Nullable Map<String, String> effective,
            @Nullable Map<String, String> overridden,
            @Nullable List<String> unusable,
            boolean agentlessSuspended) {
        this(effective, overridden, unusable, agentlessSuspended, 0, false, null, null);
    }

    public SettingsReport withVault(long index, boolean isUnusable) {
        return new SettingsReport(
                effective, overridden, unusable, agentlessSuspended, index, isUnusable, removed, notRestored);
    }

    public SettingsReport withRemovals(StoredSettings stored) {
        return new SettingsReport(
                effective,
                overridden,
                unusable,
                agentlessSuspended,
                vaultIndex,
                vaultUnusable,
                List.copyOf(stored.removals().keySet()),
                stored.notRestored());
    }

    public List<String> removedNames() {
        return removed == null ? List.of() : removed;
    }

    public List<String> notRestoredNames() {
        return notRestored == null ? List.of() : notRestored;
    }

    public Map<String, String> effectiveValues() {
        return effective == null ? Map.of() : effective;
    }

    public Map<String, String> overriddenValues() {
        return overridden == null ? Map.of() : overridden;
    }

    public List<String> unusableNames() {
        return unusable == null ? List.of() : unusable;
    }
}

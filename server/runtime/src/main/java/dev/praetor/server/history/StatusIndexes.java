package dev.praetor.server.history;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.CommandChanges;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the index at which each non-passing check entered its status. A check's modify index is not enough, because it
 * also changes with the output and other fields. Pure; not thread-safe.
 */
final class StatusIndexes {

    private final Map<String, CheckStatus> statuses = new HashMap<>();

    /** The index of the last state seen. */
    private @Unsigned long lastIndex;

    /** The index of the last user snapshot restore. */
    private @Unsigned long floor;

    StatusIndexes() {}

    /** Resumes from saved statuses. */
    StatusIndexes(List<CheckStatus> statuses, @Unsigned long lastIndex, @Unsigned long floor) {
        statuses.forEach(each -> this.statuses.put(key(each.node(), each.checkId()), each));
        this.lastIndex = lastIndex;
        this.floor = floor;
    }

    List<CheckStatus> statuses() {
        return List.copyOf(statuses.values());
    }

    @Unsigned
    long lastIndex() {
        return lastIndex;
    }

    @Unsigned
    long floor() {
        return floor;
    }

    private static String key(String node, String checkId) {
        return Names.lower(node) + '\0' + Names.lower(checkId);
    }

    void changed(StateSnapshot state, ChangeSet changes) {
        lastIndex = state.index();
        for (CommandChanges command : changes.commands()) {
            command.forEach(CatalogTables.CHECKS, change -> changed(change, command.index()));
        }
    }

    private void changed(Change<HealthCheck> change, @Unsigned long commandIndex) {
        HealthCheck before = change.before();
        HealthCheck after = change.after();
        if (after == null || after.isPassing()) {
            HealthCheck changedCheck = after == null ? before : after;
            if (changedCheck != null) {
                statuses.remove(key(changedCheck.node(), changedCheck.checkId()));
            }
            return;
        }
        if (before != null && before.status().equals(after.status())) {
            return;
        }
        @Unsigned long index = after.raftIndex().modifyIndex();
        // Session checks change status without changing their index.
        boolean indexUnchanged = before != null && before.raftIndex().modifyIndex() == index;
        statuses.put(
                key(after.node(), after.checkId()),
                new CheckStatus(after.node(), after.checkId(), after.status(), indexUnchanged ? commandIndex : index));
    }

    /**
     * Called when the whole state is replaced. After a newer snapshot of the same log, entries for unchanged checks are
     * kept. After a user restore all entries are dropped, because its indexes come from another log.
     */
    void replaced(StateSnapshot state) {
        if (state.floor() != floor) {
            statuses.clear();
        }
        floor = state.floor();
        statuses.values().removeIf(each -> !isStillValid(each, state));
        lastIndex = state.index();
    }

    private boolean isStillValid(CheckStatus status, StateSnapshot state) {
        HealthCheck check = CatalogReads.check(state, status.node(), status.checkId());
        return check != null
                && Long.compareUnsigned(status.index(), state.index()) <= 0
                && check.status().equals(status.status())
                && Long.compareUnsigned(check.raftIndex().modifyIndex(), lastIndex) <= 0;
    }

    /** Returns the index at which a check entered its status, or {@code null} if unknown. */
    @Nullable
    Long of(HealthCheck check) {
        CheckStatus status = statuses.get(key(check.node(), check.checkId()));
        return status == null || !status.status().equals(check.status()) ? null : Long.valueOf(status.index());
    }
}

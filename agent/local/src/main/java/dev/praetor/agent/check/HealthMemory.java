package dev.praetor.agent.check;

import dev.praetor.agent.local.CheckState;
import dev.praetor.check.CheckResult;
import dev.praetor.check.CheckUpdate;
import dev.praetor.model.catalog.HealthCheck;
import java.util.function.Consumer;

/**
 * Saves whether a check is critical. After the agent's restart, a warmed-up instance then need not reach its success threshold
 * again, and a full database keeps its role. The saved state has no deadline, so it never becomes the check's status. Calls
 * must not overlap.
 */
final class HealthMemory implements Consumer<CheckUpdate> {

    private final String checkId;
    private final Consumer<CheckState> store;
    private boolean critical;

    HealthMemory(String checkId, String status, Consumer<CheckState> store) {
        this.checkId = checkId;
        this.store = store;
        save(status);
    }

    @Override
    public void accept(CheckUpdate update) {
        CheckResult shown = update.shown();
        if (shown != null && shown.status().equals(HealthCheck.CRITICAL) != critical) {
            save(shown.status());
        }
    }

    private void save(String status) {
        critical = status.equals(HealthCheck.CRITICAL);
        store.accept(new CheckState(checkId, "", status, 0));
    }
}

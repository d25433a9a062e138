package dev.praetor.agent.local;

import dev.praetor.model.catalog.HealthCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Restores persisted definitions at startup (semantics.md 5.4 and 5.12). A configured definition replaces a persisted
 * one with the same ID, and checks of missing services are dropped. Checks start critical, except TTL checks whose last
 * update is still valid. Not thread-safe.
 */
final class Restoration {

    private final StoredDefinitions stored;
    private final SidecarSettings sidecars;
    private final Map<String, CheckState> valid = new HashMap<>();
    private final List<LocalCheck> restored = new ArrayList<>();
    private final List<StoreChange> outdated = new ArrayList<>();

    Restoration(StoredDefinitions stored, SidecarSettings sidecars, long wallSeconds) {
        this.sidecars = sidecars;
        this.stored = stored;
        for (CheckState state : stored.states()) {
            if (state.expires() > wallSeconds) {
                valid.put(state.checkId(), state);
            }
        }
    }

    LocalSnapshot applyTo(LocalSnapshot configured) {
        restored.clear();
        outdated.clear();
        LocalSnapshot next = configured;
        for (LocalService service : stored.services()) {
            if (configured.service(service.id()) == null) {
                next = next.with(sidecars.initial(service));
            } else {
                outdated.add(new StoreChange.DropService(service.id()));
            }
        }
        for (LocalCheck check : stored.checks()) {
            String serviceId = check.check().serviceId();
            boolean orphan = !serviceId.isEmpty() && next.service(serviceId) == null;
            if (orphan || configured.check(check.id()) != null) {
                outdated.add(new StoreChange.DropCheck(check.id()));
                continue;
            }
            LocalCheck started = withInitialStatus(check).exposedAt(0);
            restored.add(started);
            next = next.with(started);
        }
        return next;
    }

    private LocalCheck withInitialStatus(LocalCheck check) {
        CheckState state = valid.get(check.id());
        if (state == null) {
            return check.with(HealthCheck.CRITICAL, "", null);
        }
        return check.with(state.status(), state.output(), null);
    }

    List<LocalCheck> restoredChecks() {
        return restored;
    }

    /** The last update of a TTL check, if it is still valid. */
    @Nullable
    CheckState stateOf(String checkId) {
        return valid.get(checkId);
    }

    /** Returns the persisted entries to delete. */
    List<StoreChange> outdated() {
        return List.copyOf(outdated);
    }
}

package dev.praetor.agent.local;

import dev.praetor.check.CheckKind;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.heartbeat.RestartNotice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Restores persisted definitions at startup (semantics.md 5.4 and 5.12). The configuration is applied to the persisted
 * {@link #services} as in a reload, and {@link #withChecks} then completes the state. A configured check replaces a
 * persisted one with the same ID, and checks of missing services are dropped. A check resumes from its saved result, and
 * a TTL check also from an update that is still valid. Other persisted checks start critical, and
 * {@linkplain DamagedChecks damaged} ones stay so. Not thread-safe.
 */
final class Restoration {

    private final String node;
    private final StoredDefinitions stored;
    private final SidecarSettings sidecars;
    private final long wallSeconds;
    private final Map<String, SavedResult> saved = new HashMap<>();
    private final Map<String, CheckState> states = new HashMap<>();

    private final List<StoreChange> outdated = new ArrayList<>();
    private final Set<String> placeholders = new HashSet<>();

    Restoration(
            String node,
            StoredDefinitions stored,
            List<SavedResult> results,
            SidecarSettings sidecars,
            long wallSeconds) {
        this.node = node;
        this.wallSeconds = wallSeconds;
        results.forEach(result -> saved.put(result.checkId(), result));
        this.sidecars = sidecars;
        this.stored = stored;
        stored.states().forEach(state -> states.put(state.checkId(), state));
    }

    /** Returns the persisted services. */
    LocalSnapshot services() {
        LocalSnapshot next = LocalSnapshot.EMPTY;
        for (LocalService service : stored.services()) {
            next = next.with(sidecars.initial(service));
        }
        return next;
    }

    /** Adds the persisted checks, and gives all checks their saved results and ports. Call only once. */
    LocalSnapshot withChecks(LocalSnapshot configured) {
        for (LocalCheck check : stored.checks()) {
            if (SharedCheckIds.changesOwner(check, configured.check(check.id()))) {
                states.remove(check.id());
            }
        }
        LocalSnapshot next = configured;
        for (LocalCheck check : configured.checks().values()) {
            next = next.with(withPort(stateOf(check) == null ? check : withInitialStatus(check)));
        }
        for (LocalService service : stored.services()) {
            if (Objects.requireNonNull(configured.service(service.id())).origin() == Origin.CONFIG) {
                outdated.add(new StoreChange.DropService(service.id()));
            }
        }
        for (LocalCheck check : stored.checks()) {
            LocalCheck successor = configured.check(check.id());
            if (successor != null) {
                if (SharedCheckIds.isDisplaced(check, successor) && !next.lacksServiceOf(check)) {
                    LocalCheck kept =
                            withInitialStatus(SharedCheckIds.renamed(check)).onNode(node);
                    outdated.add(new StoreChange.PutCheck(kept));
                    next = next.with(kept);
                }
                outdated.add(
                        states.containsKey(check.id())
                                ? new StoreChange.DropCheckDefinition(check.id())
                                : new StoreChange.DropCheck(check.id()));
            } else if (next.lacksServiceOf(check)) {
                outdated.add(new StoreChange.DropCheck(check.id()));
            } else {
                // The node may have been renamed since the check was saved.
                next = next.with(withPort(withInitialStatus(check).onNode(node)));
            }
        }
        for (LocalCheck check : DamagedChecks.placeholders(node, next, stored)) {
            placeholders.add(check.id());
            next = next.with(check);
        }
        for (CheckState state : stored.states()) {
            if (next.check(state.checkId()) == null) {
                // Its definition was removed while the agent was down.
                outdated.add(new StoreChange.DropCheck(state.checkId()));
            }
        }
        return next;
    }

    /** Returns whether a check stands in for a damaged one, and so has nothing to run. */
    boolean isPlaceholder(LocalCheck check) {
        return placeholders.contains(check.id());
    }

    private LocalCheck withPort(LocalCheck check) {
        int port = stored.ports().ofCheck(check.id());
        return check.exposedAt(sidecars.exposePorts().contains(port) ? port : 0);
    }

    private LocalCheck withInitialStatus(LocalCheck check) {
        CheckState state = stateOf(check);
        if (state == null) {
            return check.with(HealthCheck.CRITICAL, "", null);
        }
        return check.with(state.status(), state.output(), null);
    }

    /** Returns the result that a check shows after the start, or null if it has none. */
    private @Nullable CheckState stateOf(LocalCheck check) {
        CheckState state = savedState(check);
        if (state != null || check.kind() != CheckKind.TTL) {
            return state;
        }
        CheckState update = states.get(check.id());
        return update != null && update.expires() > wallSeconds ? update : null;
    }

    /**
     * Like {@link #stateOf}, but also returns the earlier status of a probe that starts critical although it was healthy. Consul
     * stores no such status, so a persisted check without one counts as healthy, unless it is a database, whose role must be known.
     */
    @Nullable
    CheckState lastResultOf(LocalCheck check) {
        CheckState state = stateOf(check);
        if (state != null
                || !check.type().probe().needsHealthMemory()
                || !check.kind().isProbe()) {
            return state;
        }
        CheckState last = states.get(check.id());
        boolean healthy = last == null
                ? check.origin() == Origin.API && check.kind() != CheckKind.POSTGRESQL
                : !last.status().equals(HealthCheck.CRITICAL);
        return healthy && check.check().isCritical() ? new CheckState(check.id(), "", HealthCheck.PASSING, 0) : null;
    }

    /**
     * An application cannot update its TTL check while the agent is down, so the check gets time for another update.
     * Its runner limits that to one TTL.
     */
    private @Nullable CheckState savedState(LocalCheck check) {
        SavedResult result = saved.get(check.id());
        if (result == null || !result.belongsTo(check)) {
            return null;
        }
        long expires =
                result.expires() == 0 ? 0 : Math.max(result.expires(), wallSeconds + RestartNotice.WINDOW.toSeconds());
        return new CheckState(check.id(), result.output(), result.status(), expires);
    }

    /** Returns the persisted entries to delete. */
    List<StoreChange> outdated() {
        return List.copyOf(outdated);
    }
}

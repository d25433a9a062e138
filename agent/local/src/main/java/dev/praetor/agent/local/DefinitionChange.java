package dev.praetor.agent.local;

import dev.praetor.check.CheckKind;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One update of the agent's definitions, and the work that follows from it. Pure.
 *
 * @param taken those of the checks whose ID had another owner
 */
record DefinitionChange(LocalSnapshot after, Set<String> services, Set<String> checks, Set<String> taken) {

    /**
     * Compares two states. A check counts only if it was added, removed or registered again, and not if it merely follows
     * its service's name or tags. The mark of a suspect check is no definition.
     *
     * @param after derived from {@code before}, and not yet published
     */
    static DefinitionChange of(LocalSnapshot before, LocalSnapshot after) {
        LocalChange edited = after.change();
        Set<String> checks = new TreeSet<>(edited.checks());
        checks.removeIf(
                id -> id.startsWith(HealthCheck.SUSPICION) || isSameRegistration(before.check(id), after.check(id)));
        Set<String> taken = new TreeSet<>(checks);
        taken.removeIf(id -> !SharedCheckIds.changesOwner(before.check(id), after.check(id)));
        return new DefinitionChange(after, new TreeSet<>(edited.services()), checks, taken);
    }

    private static boolean isSameRegistration(@Nullable LocalCheck one, @Nullable LocalCheck other) {
        return one != null && other != null && one.isSameRegistration(other);
    }

    /** Includes the checks' marks, which come and go with them. */
    LocalChange ids() {
        Set<String> marked = new TreeSet<>(checks);
        checks.forEach(id -> marked.add(Suspicions.idFor(id)));
        return new LocalChange(services, marked);
    }

    /**
     * Returns the files to write: those of the changed entries that a state has from the API. Checks come first, because
     * a crash in between must not leave a service without them, which would always pass. For the same reason, a check
     * that takes another's ID follows the file that keeps the other. It must not resume from the other's last update.
     */
    List<StoreChange> puts(LocalSnapshot state) {
        List<StoreChange> changes = new ArrayList<>();
        for (String id :
                checks.stream().sorted(Comparator.comparing(taken::contains)).toList()) {
            LocalCheck check = state.check(id);
            if (check != null && check.kind() == CheckKind.TTL && taken.contains(id)) {
                changes.add(new StoreChange.PutState(new CheckState(id, "", HealthCheck.CRITICAL, 0)));
            }
            if (check != null && check.origin() == Origin.API) {
                changes.add(new StoreChange.PutCheck(check));
            }
        }
        for (String id : services) {
            LocalService service = state.service(id);
            if (service != null && service.origin() == Origin.API) {
                changes.add(new StoreChange.PutService(service));
            }
        }
        return changes;
    }

    /** Returns the files to delete: those of all other changed entries. */
    List<StoreChange> drops(LocalSnapshot state) {
        List<StoreChange> changes = new ArrayList<>();
        for (String id : services) {
            LocalService service = state.service(id);
            if (service == null || service.origin() != Origin.API) {
                changes.add(new StoreChange.DropService(id));
            }
        }
        for (String id : checks) {
            LocalCheck check = state.check(id);
            if (check == null) {
                changes.add(new StoreChange.DropCheck(id));
            } else if (check.origin() != Origin.API) {
                changes.add(new StoreChange.DropCheckDefinition(id));
            }
        }
        return changes;
    }
}

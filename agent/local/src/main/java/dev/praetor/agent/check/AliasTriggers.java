package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Wakes only the local aliases that a change concerns, so that its cost does not grow with their number. Thread-safe. */
final class AliasTriggers {

    /** An input of an alias: a service with its checks, or a check. The empty service ID means the node's checks. */
    record Input(boolean isService, String id) {}

    private final LocalState state;

    @GuardedBy("this")
    private final Map<Input, Set<LocalAlias>> readers = new HashMap<>();

    @GuardedBy("this")
    private final Map<LocalAlias, Set<Input>> inputs = new HashMap<>();

    AliasTriggers(LocalState state) {
        this.state = state;
        state.listen(this::onChange);
    }

    /** Replaces the inputs of an alias, and returns whether any is new. A change of that one may have been missed. */
    synchronized boolean follow(LocalAlias alias, Set<Input> next) {
        Set<Input> before = inputs.getOrDefault(alias, Set.of());
        for (Input input : before) {
            Set<LocalAlias> others = readers.get(input);
            if (!next.contains(input) && others != null && others.remove(alias) && others.isEmpty()) {
                readers.remove(input);
            }
        }
        next.forEach(input -> readersOf(input).add(alias));
        if (next.isEmpty()) {
            inputs.remove(alias);
        } else {
            inputs.put(alias, next);
        }
        return !before.containsAll(next);
    }

    private synchronized Set<LocalAlias> readersOf(Input input) {
        return readers.computeIfAbsent(input, _ -> new HashSet<>());
    }

    private void onChange(LocalChange change) {
        affectedBy(change).forEach(LocalAlias::changed);
    }

    private synchronized Set<LocalAlias> affectedBy(LocalChange change) {
        Set<LocalAlias> affected = new HashSet<>();
        LocalSnapshot snapshot = state.snapshot();
        for (String id : change.services()) {
            affected.addAll(readers.getOrDefault(new Input(true, id), Set.of()));
        }
        for (String id : change.checks()) {
            affected.addAll(readers.getOrDefault(new Input(false, id), Set.of()));
            LocalCheck check = snapshot.check(id);
            if (check != null) {
                affected.addAll(
                        readers.getOrDefault(new Input(true, check.check().serviceId()), Set.of()));
            }
        }
        return affected;
    }
}

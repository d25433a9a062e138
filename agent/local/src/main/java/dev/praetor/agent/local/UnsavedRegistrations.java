package dev.praetor.agent.local;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how to undo the registrations that are in the local state but not yet on disk.
 *
 * <p>A registration that cannot be saved must change nothing. Saving it first would separate it from its permission
 * check and its choice of a port, so it enters the local state at once, and is undone if the write fails. The catalog must
 * not see it meanwhile, because some effects cannot be undone, such as ending the sessions of a replaced check. Pausing
 * anti-entropy would let a hung disk freeze the node's health. So anti-entropy syncs the state {@link #without} these
 * registrations: the saved definitions with the latest check results.
 *
 * <p>Writes end in the order in which they began. Guarded by the lock of {@link LocalState}.
 */
final class UnsavedRegistrations {

    /** The entries that one registration has replaced, by ID; empty where it has added one. */
    private record Undo(Map<String, Optional<LocalService>> services, Map<String, Optional<LocalCheck>> checks) {

        LocalSnapshot applyTo(LocalSnapshot state) {
            LocalSnapshot next = state;
            for (Map.Entry<String, Optional<LocalService>> entry : services.entrySet()) {
                LocalService before = entry.getValue().orElse(null);
                next = before == null
                        ? next.withoutServiceAndChecks(entry.getKey())
                        : next.with(before.replacing(next.service(before.id())));
            }
            for (Map.Entry<String, Optional<LocalCheck>> entry : checks.entrySet()) {
                LocalCheck before = entry.getValue().orElse(null);
                next = before == null || next.lacksServiceOf(before)
                        ? next.withoutCheck(entry.getKey())
                        : next.with(withLatestResult(before, next.check(before.id())));
            }
            return next;
        }

        /** The result of another probe says nothing about the saved check. */
        private static LocalCheck withLatestResult(LocalCheck saved, @Nullable LocalCheck current) {
            return current != null && current.type().probe().equals(saved.type().probe())
                    ? saved.replacing(current)
                    : saved;
        }
    }

    /** Oldest first. */
    private final Deque<Undo> pending = new ArrayDeque<>();

    void add(LocalSnapshot before, LocalChange change) {
        Undo undo = new Undo(new HashMap<>(), new HashMap<>());
        change.services().forEach(id -> undo.services().put(id, Optional.ofNullable(before.service(id))));
        change.checks().forEach(id -> undo.checks().put(id, Optional.ofNullable(before.check(id))));
        pending.add(undo);
    }

    /** Keeps an undo from reverting a later change that is final, such as a deregistration. */
    void forget(LocalChange change) {
        for (Undo undo : pending) {
            undo.services().keySet().removeAll(change.services());
            undo.checks().keySet().removeAll(change.checks());
        }
    }

    LocalSnapshot without(LocalSnapshot state) {
        LocalSnapshot next = state;
        for (Undo undo : pending.reversed()) {
            next = undo.applyTo(next);
        }
        return next;
    }

    void keepOldest() {
        pending.remove();
    }

    /** An entry that has been registered again stays for now, because the later write may succeed. */
    LocalSnapshot undoOldest(LocalSnapshot state) {
        Undo failed = pending.remove();
        for (Undo later : pending) {
            handOver(failed.services(), later.services());
            handOver(failed.checks(), later.checks());
        }
        return failed.applyTo(state);
    }

    private static <T> void handOver(Map<String, T> failed, Map<String, T> later) {
        failed.entrySet().removeIf(entry -> later.replace(entry.getKey(), entry.getValue()) != null);
    }
}

package dev.praetor.state.precondition;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyTables;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.List;
import java.util.function.Function;

/**
 * The part of the state that must not change between a write's permission check or plan and its application.
 *
 * @param reliesOn returns the facts of a state that the check or plan reads; must be fast and must not throw
 * @param effects covers the {@link Effects} of every command that the write may propose
 */
public record Precondition(Function<StateReader, List<Fact>> reliesOn, List<Fact> effects) {

    /** For a write that reads and changes one object. */
    public static Precondition on(Fact object) {
        return new Precondition(_ -> List.of(object), List.of(object));
    }

    /** For a registration, deregistration or transaction, whose permissions depend on the rows that it replaces. */
    public static Precondition onCatalog(Command command) {
        return new Precondition(state -> CatalogFacts.replacedBy(command.request(), state), Effects.of(command));
    }

    /** For a catalog command that relies on the health of any instance. Every catalog write contradicts that. */
    public static Precondition onHealth(Command command) {
        return new Precondition(_ -> List.of(Fact.SESSIONS), Effects.of(command));
    }

    /** For a write to a config entry. A new entry needs permission on the registered spelling of its name. */
    public static Precondition onEntry(String kind, String name) {
        Fact entry = Fact.entry(kind, name);
        return new Precondition(_ -> List.of(entry, CatalogFacts.spelling(name)), List.of(entry));
    }

    /** For a write that reads and changes a selection of keys. A locked key also changes when its session ends. */
    public static Precondition onKeys(NameFilter selection) {
        Fact keys = Fact.keys(selection);
        return new Precondition(
                state -> hasLock(state, selection) ? List.of(keys, Fact.SESSIONS) : List.of(keys),
                List.of(keys, LockFacts.released(selection)));
    }

    /** For a command that acquires keys, which must not lose a holder before the command is applied. */
    public static Precondition onHolders(List<Bytes> keys, Command command) {
        return new Precondition(
                state -> keys.stream()
                        .flatMap(key -> LockFacts.ofHolder(state, key).stream())
                        .toList(),
                Effects.of(command));
    }

    public static Precondition allOf(List<Precondition> parts) {
        return new Precondition(
                state -> parts.stream()
                        .flatMap(part -> part.reliesOn.apply(state).stream())
                        .toList(),
                parts.stream().flatMap(part -> part.effects.stream()).toList());
    }

    private static boolean hasLock(StateReader state, NameFilter selection) {
        Cursor<DirEntry> locked =
                state.table(KeyTables.KEYS).rows(KeyTables.KEYS_BY_SESSION).prefix(new byte[0]);
        while (locked.next()) {
            if (selection.matches(locked.value().key())) {
                return true;
            }
        }
        return false;
    }
}

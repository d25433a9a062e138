package dev.praetor.state.table;

import dev.praetor.base.Bytes;
import java.util.List;

/**
 * The rows that a query's result depends on. The query is evaluated again when a change set touches one of them.
 * Covering too much costs an evaluation; covering too little loses a wake-up. Service, node and entry names are
 * lowercase.
 */
public sealed interface Interest {

    /** One key of the KV store. */
    record Key(Scope scope, Bytes key) implements Interest {}

    /** All keys that begin with a prefix; the empty prefix covers every key. */
    record Prefix(Scope scope, Bytes prefix) implements Interest {}

    /** All instances of a service, with their nodes and the checks of both. */
    record Service(Scope scope, String name) implements Interest {}

    /** A node with its services and checks. */
    record Node(Scope scope, String name) implements Interest {}

    /** One session. */
    record Session(Scope scope, String id) implements Interest {}

    /** One config entry, whether or not it exists. */
    record Entry(Scope scope, String kind, String name) implements Interest {

        public Entry {
            name = Names.lower(name);
        }
    }

    /** All config entries of a kind. */
    record EntryKind(Scope scope, String kind) implements Interest {}

    /**
     * Any other group of rows, identified by a kind and a name. If the group has a {@code Mark} that stores its index,
     * the kind is that mark's code; other groups use a capital letter.
     */
    record Subject(Scope scope, char kind, String name) implements Interest {}

    /** Every row of a table. */
    record Table(Scope scope, String name) implements Interest {}

    /** Any of several interests. */
    record AnyOf(List<Interest> parts) implements Interest {}
}

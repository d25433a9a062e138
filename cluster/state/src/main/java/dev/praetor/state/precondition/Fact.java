package dev.praetor.state.precondition;

import dev.praetor.model.history.NameFilter;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement about the state, such as "instance {@code web-1} belongs to service {@code web}". A write relies on some
 * facts and establishes others.
 *
 * @param value compared by equality; null stands for the whole object or its deletion, and contradicts every value
 */
public record Fact(Topic topic, @Nullable Object value) {

    /** Every precondition relies on this fact, so a command that contradicts it can have any effect. */
    public static final Fact EVERYTHING = about("everything", null);

    /**
     * Contradicted by every command that can end a session, and so change its keys and prepared queries.
     * That includes every catalog write.
     */
    public static final Fact SESSIONS = about("sessions", null);

    private static final Topic KEYS = new Topic("keys", List.of());

    /** The subject of a fact. Names are lowercase, as in the tables' keys. */
    public record Topic(String kind, List<String> names) {}

    static Fact about(String kind, @Nullable Object value, String... names) {
        List<String> lower = new ArrayList<>(names.length);
        for (String name : names) {
            lower.add(Names.lower(name));
        }
        return new Fact(new Topic(kind, lower), value);
    }

    /** The content of a key, or of all keys under a prefix. */
    public static Fact keys(NameFilter keys) {
        return new Fact(KEYS, keys);
    }

    /** The content or absence of the row with a case-insensitive ID. */
    public static Fact row(Table<?> table, String id) {
        return about(table.name(), null, id);
    }

    /** The content or absence of a config entry. */
    public static Fact entry(String kind, String name) {
        return about("config-entry", null, kind, name);
    }

    /** Returns whether establishing one of the two facts can make the other false. */
    public boolean contradicts(Fact other) {
        if (value instanceof NameFilter keys && other.value instanceof NameFilter otherKeys) {
            return topic.equals(other.topic) && (keys.matches(otherKeys.name()) || otherKeys.matches(keys.name()));
        }
        return (value == null || !value.equals(other.value)) && topic.equals(other.topic);
    }
}

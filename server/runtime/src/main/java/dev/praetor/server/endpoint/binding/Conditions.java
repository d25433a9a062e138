package dev.praetor.server.endpoint.binding;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.config.entry.Condition;
import dev.praetor.model.config.entry.ControlledEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.entry.Status;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the status conditions of an entry. A later condition replaces one with the same type and resource. */
final class Conditions {

    /** The resource of a condition about the entry itself. */
    static final ResourceReference SELF = new ResourceReference("", "", "");

    private static final Comparator<Condition> ORDER = Comparator.comparing(Condition::type)
            .thenComparing(condition -> resource(condition).kind())
            .thenComparing(condition -> resource(condition).name())
            .thenComparing(condition -> resource(condition).sectionName());

    /** The approximate size of a condition's fixed fields. */
    static final int CONDITION_BYTES = 256;

    private final SortedSet<Condition> conditions = new TreeSet<>(ORDER);

    /** Returns the status of an entry whose binding is too large. */
    static Conditions of(MemoryLimitException exceeded) {
        Conditions conditions = new Conditions();
        conditions.set("Accepted", false, "LimitExceeded", String.valueOf(exceeded.getMessage()), SELF);
        return conditions;
    }

    /** Shortens text that many conditions may repeat. */
    static String abbreviate(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        // Half of a surrogate pair would not survive the log, and the stored status would never match.
        return text.substring(0, Character.isLowSurrogate(text.charAt(maxLength)) ? maxLength - 1 : maxLength) + "...";
    }

    void set(String type, boolean holds, String reason, String message, ResourceReference resource) {
        Condition condition = new Condition(type, holds ? "True" : "False", reason, message, resource, null);
        conditions.remove(condition);
        conditions.add(condition);
    }

    /**
     * Returns the entry with these conditions, or null if it already has them. Unchanged conditions keep their time.
     */
    @Nullable
    ControlledEntry applyTo(ControlledEntry entry, Instant now) {
        Map<Condition, Condition> stored = new HashMap<>();
        orEmpty(entry.status().conditions()).forEach(condition -> stored.put(at(condition, null), condition));
        if (stored.keySet().equals(Set.copyOf(conditions))) {
            return null;
        }
        return entry.withStatus(new Status(conditions.stream()
                .map(condition -> stored.getOrDefault(condition, at(condition, now)))
                .toList()));
    }

    private static Condition at(Condition condition, @Nullable Instant time) {
        return new Condition(
                condition.type(),
                condition.status(),
                condition.reason(),
                condition.message(),
                resource(condition),
                time);
    }

    private static ResourceReference resource(Condition condition) {
        return Objects.requireNonNullElse(condition.resource(), SELF);
    }
}

package dev.praetor.agent.event;

import dev.praetor.model.event.UserEvent;
import dev.praetor.model.wire.Unsigned;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The last {@value #MAXIMUM} events that this agent received, oldest first (semantics.md 8.1). Immutable. */
record EventList(List<UserEvent> events) {

    /** The number of events retained. A new event evicts the oldest. */
    static final int MAXIMUM = 256;

    /** The index of a list without events. */
    private static final long NO_EVENTS = 1;

    static final EventList EMPTY = new EventList(List.of());

    EventList {
        events = List.copyOf(events);
    }

    /** Returns the list with an event appended, or this list if it already contains the event. */
    EventList with(UserEvent event) {
        if (events.contains(event)) {
            return this;
        }
        List<UserEvent> appended = new ArrayList<>(events.size() + 1);
        appended.addAll(events.size() < MAXIMUM ? events : events.subList(1, events.size()));
        appended.add(event);
        return new EventList(appended);
    }

    /** Returns the events with visible names, or this list if all are visible. */
    EventList withNames(Predicate<String> visible) {
        List<UserEvent> filtered =
                events.stream().filter(event -> visible.test(event.name())).toList();
        return filtered.size() == events.size() ? this : new EventList(filtered);
    }

    /** Returns the events with the given name, or all events if it is empty. */
    List<UserEvent> named(String name) {
        return name.isEmpty()
                ? events
                : events.stream().filter(event -> event.name().equals(name)).toList();
    }

    /** Returns the last event with the given name (any name if empty), or {@code null}. */
    @Nullable
    UserEvent last(String name) {
        for (UserEvent event : events.reversed()) {
            if (name.isEmpty() || event.name().equals(name)) {
                return event;
            }
        }
        return null;
    }

    /** Returns the blocking query index for a name, derived from the ID of its last event (semantics.md 8.2). */
    @Unsigned
    long index(String name) {
        UserEvent last = last(name);
        return last == null ? NO_EVENTS : index(last);
    }

    private static long index(UserEvent event) {
        try {
            UUID id = UUID.fromString(event.id());
            return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        } catch (IllegalArgumentException notAnId) {
            return NO_EVENTS;
        }
    }
}

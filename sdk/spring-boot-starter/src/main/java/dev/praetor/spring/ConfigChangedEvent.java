package dev.praetor.spring;

import java.util.Set;

/**
 * Published after a change to the imported keys has been applied. Receive it with {@code @EventListener}. Listeners
 * should not block, because that delays the next change and the instance's report.
 *
 * <p>A listener that throws an exception rejects the change. The starter then restores the previous values, and publishes
 * the event again.
 *
 * @param names the properties that were added, changed or removed, spelled as they are stored
 */
public record ConfigChangedEvent(Set<String> names) {

    /** Creates an event with an immutable copy of the names. */
    public ConfigChangedEvent {
        names = Set.copyOf(names);
    }
}

package dev.praetor.spring;

import java.util.List;

/**
 * A change that is in the environment, and the objects that it has reached.
 *
 * @param live the prefixes of the objects that have the new values
 * @param fixed the prefixes of the objects that keep their values
 * @param injected the properties that beans have received through {@code @Value}
 */
record AppliedChange(Change change, PropertyNames live, PropertyNames fixed, PropertyNames injected) {

    /**
     * Returns the changed properties whose old value the application still uses somewhere. The object with the longest
     * prefix decides. A property without an object is either read on demand or unused, unless the start has read it.
     */
    List<String> needingRestart(PropertyNames readAtStartup) {
        // The start reads these on behalf of another changed property, which is judged by itself.
        PropertyNames placeholders = change.placeholders();
        return change.names().stream()
                .filter(name -> injected.includes(name)
                        || (live.includes(name) || fixed.includes(name)
                                ? fixed.longestMatch(name) >= live.longestMatch(name)
                                : readAtStartup.includes(name) && !placeholders.includes(name)))
                .toList();
    }
}

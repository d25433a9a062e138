package dev.praetor.spring;

import dev.praetor.client.Keys;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Keeps a required {@code praetor-consul:} import from losing all of its keys. Any one of its locations may be empty.
 *
 * <p>Each location has its own watch, so a recursive delete arrives in parts. Judging those one by one would apply all
 * but the last. A change that empties a location therefore waits until the other watches have caught up.
 *
 * @param accepted the imports in use
 * @param changed the received keys that differ from them
 */
record LayoutDeletion(Collection<ImportedProperties> accepted, Map<Import, SortedMap<String, String>> changed) {

    /** Returns whether a location is now empty, and the store has changes that a watch has yet to deliver. */
    boolean isIncomplete(Keys store) {
        Map<String, SortedMap<String, String>> stored = new HashMap<>();
        return emptiesLocation()
                && layout().stream().anyMatch(each -> {
                    SortedMap<String, String> keys =
                            stored.computeIfAbsent(each.location().prefix(), store::list);
                    return ImportedProperties.hasValues(each.location().select(keys)) != keepsValues(each);
                });
    }

    /** @throws InvalidConfigException if the change deletes the last key */
    void requireKeys() {
        if (emptiesLocation() && layout().stream().noneMatch(this::keepsValues)) {
            throw new InvalidConfigException("All keys of the import " + ConsulLayout.SCHEME
                    + " were deleted. Restore them, or restart the application to run without them.");
        }
    }

    private List<ImportedProperties> layout() {
        return accepted.stream()
                .filter(each -> each.location().isInRequiredLayout())
                .toList();
    }

    private boolean emptiesLocation() {
        return layout().stream().anyMatch(each -> ImportedProperties.hasValues(each.keys()) && !keepsValues(each));
    }

    private boolean keepsValues(ImportedProperties imported) {
        SortedMap<String, String> keys = changed.get(imported.location());
        return ImportedProperties.hasValues(keys != null ? keys : imported.keys());
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return changed.keySet().toString();
    }
}

package dev.praetor.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * One version of an import. Immutable. Other libraries wrap and replace the sources in the environment, so the starter
 * keeps these objects itself, and finds its sources only by name.
 *
 * @param keys the keys that the properties came from, or null if they have not been read
 * @param sources one for each active document and one for all single keys, in order of precedence
 */
record ImportedProperties(Import location, @Nullable SortedMap<String, String> keys, List<PropertySource<?>> sources) {

    /** Returns an import whose keys have not been read. */
    static ImportedProperties empty(Import location) {
        return new ImportedProperties(location, null, List.of());
    }

    /**
     * Converts the keys of an import.
     *
     * @param environment supplies the active profiles
     * @throws InvalidConfigException if a document is invalid, or a required import has no keys
     */
    static ImportedProperties of(Import location, SortedMap<String, String> keys, Environment environment) {
        if (location.isRequired() && location.origin() == Import.Origin.NAMED && !hasValues(keys)) {
            String missing = location.format() == Import.Format.TREE ? "are no keys under " : "is no key ";
            throw new InvalidConfigException(
                    "There " + missing + location.name() + ". Create one, or import optional:" + location + ".");
        }
        return new ImportedProperties(location, keys, new KeyConverter(location, environment).convert(keys));
    }

    /** Returns whether there is any key other than a folder. */
    static boolean hasValues(@Nullable SortedMap<String, String> keys) {
        return keys != null && keys.keySet().stream().anyMatch(key -> !key.endsWith("/"));
    }

    static boolean isImported(PropertySource<?> source) {
        return source.getName().startsWith(Import.SCHEME);
    }

    static String sourceName(Import location, String part) {
        return location + " [" + part + "]";
    }

    ImportedProperties map(UnaryOperator<PropertySource<?>> wrapper) {
        return new ImportedProperties(
                location, keys, sources.stream().map(wrapper).toList());
    }

    /** Returns the sources of any version of this import, in order of precedence. */
    List<PropertySource<?>> installedIn(MutablePropertySources target) {
        String start = location + " [";
        return target.stream().filter(each -> each.getName().startsWith(start)).toList();
    }

    /**
     * Replaces the sources of imports, which must be in order of precedence.
     *
     * <p>Spring can only change one source at a time. If a property moves between two documents, a concurrent reader
     * could then miss it. So a temporary source with all new values covers each import while its sources are swapped,
     * and every lookup returns the old or the new value.
     */
    static void install(List<ImportedProperties> imports, MutablePropertySources target) {
        List<PropertySource<?>> outdated = new ArrayList<>();
        for (ImportedProperties each : imports) {
            List<PropertySource<?>> old = each.installedIn(target);
            CompositePropertySource cover = new CompositePropertySource(each.coverName());
            each.sources.forEach(cover::addPropertySource);
            target.addBefore(
                    old.isEmpty() ? each.location.toString() : old.get(0).getName(), cover);
            outdated.addAll(old);
        }
        for (int i = outdated.size() - 1; i >= 0; i--) {
            target.remove(outdated.get(i).getName());
        }
        for (ImportedProperties each : imports) {
            each.sources.forEach(source -> target.addBefore(each.location.toString(), source));
            target.remove(each.coverName());
        }
    }

    private String coverName() {
        return location + " (changing)";
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return location.toString();
    }
}

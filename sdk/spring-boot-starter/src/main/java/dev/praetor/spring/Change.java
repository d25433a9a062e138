package dev.praetor.spring;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * A change to the imports.
 *
 * @param before a copy of the application's environment with the old imports
 * @param after a copy with the new imports
 * @param differences the properties whose value differs, also through a placeholder
 */
record Change(
        ConfigurableEnvironment before, ConfigurableEnvironment after, SortedMap<String, Difference> differences) {

    private static final Pattern LIST_ELEMENT = Pattern.compile("[.\\[]\\d+(]|\\.|$)");

    record Difference(Value before, Value after) {}

    /**
     * The value of a property, for comparisons.
     *
     * @param source for a list element, the source that sets it. Spring takes a whole list from one source, so the list
     *     may change although each element can still be found
     */
    record Value(@Nullable String text, String source) {}

    /** @throws InvalidConfigException if a new value cannot be read */
    static Change of(ConfigurableEnvironment environment, List<ImportedProperties> imports) {
        ConfigurableEnvironment before = forComparison(copy(environment, List.of()));
        ConfigurableEnvironment after = forComparison(copy(environment, imports));
        Set<String> candidates = new TreeSet<>();
        PropertyNames edited = PropertyNames.of(
                Stream.concat(edited(before, after), edited(after, before)).toList());
        addCandidates(before, edited, candidates);
        addCandidates(after, edited, candidates);
        SortedMap<String, Difference> differences = new TreeMap<>();
        for (String name : candidates) {
            Difference difference = new Difference(value(before, name), value(after, name));
            if (!difference.before().equals(difference.after())) {
                imports.forEach(each -> requireReadable(each, name));
                differences.put(name, difference);
            }
        }
        return new Change(copy(environment, List.of()), copy(environment, imports), differences);
    }

    private static ConfigurableEnvironment copy(ConfigurableEnvironment environment, List<ImportedProperties> imports) {
        MutablePropertySources sources = new MutablePropertySources(environment.getPropertySources());
        ImportedProperties.install(imports, sources);
        ConfigurableEnvironment copy = new AbstractEnvironment(sources) {};
        ConfigurationPropertySources.attach(copy);
        return copy;
    }

    /** Leaves {@code ${random.int}} unresolved, because it would differ in every comparison. */
    private static ConfigurableEnvironment forComparison(ConfigurableEnvironment copy) {
        copy.getPropertySources().remove(RandomValuePropertySource.RANDOM_PROPERTY_SOURCE_NAME);
        copy.setIgnoreUnresolvableNestedPlaceholders(true);
        return copy;
    }

    /** Adds the names whose value may differ. Resolving every name would search all documents for each of them. */
    private static void addCandidates(ConfigurableEnvironment environment, PropertyNames edited, Set<String> names) {
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                for (String name : listed.getPropertyNames()) {
                    if ((ImportedProperties.isImported(source) && edited.includes(name))
                            || text(source, name).contains("${")) {
                        names.add(name);
                    }
                }
            }
        }
    }

    /** Returns the imported names that have another value, or none, in the same document of the other environment. */
    private static Stream<String> edited(ConfigurableEnvironment environment, ConfigurableEnvironment other) {
        return environment.getPropertySources().stream()
                .filter(source -> ImportedProperties.isImported(source) && source instanceof EnumerablePropertySource)
                .flatMap(source -> {
                    PropertySource<?> counterpart = other.getPropertySources().get(source.getName());
                    return Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames())
                            .filter(name -> !hasSameValue(source, counterpart, name));
                });
    }

    private static boolean hasSameValue(PropertySource<?> source, @Nullable PropertySource<?> other, String name) {
        try {
            return other != null && Objects.equals(source.getProperty(name), other.getProperty(name));
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    /** Returns a value with its placeholders, or an empty string if it is missing or cannot be decrypted. */
    private static String text(PropertySource<?> source, String name) {
        try {
            return source.getProperty(name) instanceof CharSequence text ? text.toString() : "";
        } catch (RuntimeException unreadable) {
            return "";
        }
    }

    private static Value value(ConfigurableEnvironment environment, String name) {
        String source = !LIST_ELEMENT.matcher(name).find()
                ? ""
                : environment.getPropertySources().stream()
                        .filter(each -> each instanceof EnumerablePropertySource<?> && each.containsProperty(name))
                        .map(PropertySource::getName)
                        .findFirst()
                        .orElse("");
        try {
            return new Value(environment.getProperty(name), source);
        } catch (RuntimeException circular) {
            // Binding reports this if the application uses the property.
            return new Value(circular.toString(), source);
        }
    }

    private static void requireReadable(ImportedProperties imported, String name) {
        try {
            imported.sources().forEach(source -> source.getProperty(name));
        } catch (RuntimeException unreadable) {
            throw new InvalidConfigException(
                    name + " cannot be decrypted. Encrypt it with the application's password.");
        }
    }

    Set<String> names() {
        return differences.keySet();
    }

    /** Returns whether a property under a prefix has changed. */
    boolean affects(String prefix) {
        ConfigurationPropertyName parent = ConfigurationPropertyName.of(prefix);
        return names().stream()
                .map(name -> ConfigurationPropertyName.adapt(name, '.'))
                .anyMatch(parent::isAncestorOf);
    }

    /** Returns the properties that changed properties refer to. */
    PropertyNames placeholders() {
        return PropertyNames.ofPlaceholders(after.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .flatMap(source -> names().stream().map(name -> text(source, name))));
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return names().toString();
    }
}

package dev.praetor.spring;

import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** A set of properties in any spelling, each of which includes the properties below it. Immutable. */
final class PropertyNames {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

    private final Set<ConfigurationPropertyName> names;

    private PropertyNames(Stream<String> names) {
        this.names =
                names.map(name -> ConfigurationPropertyName.adapt(name, '.')).collect(Collectors.toUnmodifiableSet());
    }

    static PropertyNames of(Collection<String> names) {
        return new PropertyNames(names.stream());
    }

    /** Returns the properties that the placeholders in some texts refer to. */
    static PropertyNames ofPlaceholders(Stream<String> texts) {
        return new PropertyNames(
                texts.flatMap(text -> PLACEHOLDER.matcher(text).results()).map(found -> found.group(1)));
    }

    boolean includes(String name) {
        return longestMatch(name) >= 0;
    }

    /** Returns the number of elements in the longest name that includes a property, or -1 if none does. */
    int longestMatch(String name) {
        ConfigurationPropertyName property = ConfigurationPropertyName.adapt(name, '.');
        int length = property.getNumberOfElements();
        while (length >= 0 && !names.contains(property.chop(length))) {
            length--;
        }
        return length;
    }
}

package dev.praetor.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/** Describes imported properties that have no effect, because a source with higher precedence also sets them. */
final class Overrides {

    private static final Pattern PROFILE_DOCUMENT = Pattern.compile(" \\[(.*/)?application-");

    private Overrides() {}

    /** Returns a warning for each file that overrides a profile's document, which would win if it were a file. */
    static List<String> ofProfileDocuments(ImportedProperties imported, ConfigurableEnvironment environment) {
        List<String> warnings = new ArrayList<>();
        find(
                        imported,
                        environment,
                        (source, name) ->
                                PROFILE_DOCUMENT.matcher(source.getName()).find())
                .forEach((winner, names) -> {
                    if (winner.startsWith("Config resource")) {
                        warnings.add(winner + " overrides " + names + " in a profile's document under "
                                + imported.location() + ". To let the keys win, import a document such as "
                                + imported.location() + "application.yml, or set the import in SPRING_CONFIG_IMPORT.");
                    }
                });
        return warnings;
    }

    /** Returns a warning for each source that overrides properties that differ between two versions of an import. */
    static List<String> ofChange(
            ImportedProperties before, ImportedProperties after, ConfigurableEnvironment environment) {
        BiPredicate<PropertySource<?>, String> changed = (source, name) -> before.sources().stream()
                .noneMatch(old -> Objects.equals(old.getProperty(name), source.getProperty(name)));
        return find(after, environment, changed).entrySet().stream()
                .map(each -> "The change to " + each.getValue() + " under " + after.location()
                        + " has no effect, because " + each.getKey() + " takes precedence.")
                .toList();
    }

    private static Map<String, Set<String>> find(
            ImportedProperties imported,
            ConfigurableEnvironment environment,
            BiPredicate<PropertySource<?>, String> relevant) {
        Iterable<ConfigurationPropertySource> all = ConfigurationPropertySources.from(environment.getPropertySources());
        Map<String, Set<String>> byWinner = new TreeMap<>();
        for (PropertySource<?> source : imported.sources()) {
            for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
                String winner = relevant.test(source, name) ? winner(all, name) : "";
                if (!winner.isEmpty()) {
                    byWinner.computeIfAbsent(winner, any -> new TreeSet<>()).add(name);
                }
            }
        }
        return byWinner;
    }

    /** Returns the name of the source that supplies a property, or an empty string if that is an import. */
    private static String winner(Iterable<ConfigurationPropertySource> sources, String name) {
        ConfigurationPropertyName property = ConfigurationPropertyName.adapt(name, '.');
        for (ConfigurationPropertySource each : sources) {
            if (each.getConfigurationProperty(property) != null
                    && each.getUnderlyingSource() instanceof PropertySource<?> source) {
                return ImportedProperties.isImported(source) ? "" : source.getName();
            }
        }
        return "";
    }
}

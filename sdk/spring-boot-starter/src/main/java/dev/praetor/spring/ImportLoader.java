package dev.praetor.spring;

import static org.springframework.util.StringUtils.hasText;

import dev.praetor.client.Configuration;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Reads the imported keys at startup, once Spring has read all configuration files. No bean exists yet, so it uses a
 * client of its own.
 *
 * <p>Only an outage falls back to the last known copy or skips an optional import. A denied token or hidden keys fail
 * the start, because waiting does not fix them and the application would run with the wrong settings.
 */
final class ImportLoader implements Ordered {

    private final Log log;

    ImportLoader(DeferredLogFactory logs) {
        log = logs.getLog(ImportLoader.class);
    }

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER + 1;
    }

    void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        List<ImportedProperties> imports = ImportedProperties.in(environment);
        if (imports.isEmpty()) {
            return;
        }
        PraetorProperties properties = Binder.get(environment).bindOrCreate("praetor", PraetorProperties.class);
        if (!properties.enabled()) {
            imports.forEach(source -> environment.getPropertySources().remove(source.getName()));
            return;
        }
        try (PraetorClient client = Clients.builder(properties).build()) {
            // All watches start first, so that an outage costs one timeout.
            Map<Import, Watch<SortedMap<String, String>>> watches = new LinkedHashMap<>();
            for (ImportedProperties source : imports) {
                Configuration keys = client.configuration(source.location().prefix());
                // Reading the watch throws its problem, so it need not be logged as well.
                watches.put(source.location(), keys.watchKeys().onProblem(problem -> {}));
            }
            watches.forEach((location, watch) -> {
                SortedMap<String, String> keys = read(location, watch, properties);
                if (keys != null) {
                    ImportedProperties loaded = ImportedProperties.of(location, keys, environment);
                    environment.getPropertySources().replace(loaded.getName(), loaded);
                }
            });
        }
    }

    /** Returns null if an optional import is skipped. */
    private @Nullable SortedMap<String, String> read(
            Import location, Watch<SortedMap<String, String>> watch, PraetorProperties properties) {
        try {
            return watch.current();
        } catch (UnreachableException outage) {
            return duringOutage(location, properties.lastKnown(), outage);
        } catch (PraetorException denied) {
            throw new IllegalStateException("Cannot import " + location + ". " + denied.getMessage(), denied);
        }
    }

    private @Nullable SortedMap<String, String> duringOutage(
            Import location, @Nullable String directory, UnreachableException outage) {
        String remedy = "Check praetor.addresses. To start during an outage, set praetor.last-known to a directory.";
        if (hasText(directory)) {
            LastKnownConfig copy = new LastKnownConfig(Path.of(directory), location);
            try {
                SortedMap<String, String> keys = copy.read();
                log.warn("Praetor is unreachable. Starting with the copy of " + location + " from "
                        + Files.getLastModifiedTime(copy.file()) + " until it responds.");
                return keys;
            } catch (IOException failure) {
                remedy = "Check praetor.addresses. There is no usable last known copy: " + failure;
            }
        }
        String problem = "Cannot import " + location + " because Praetor is unreachable. " + remedy;
        if (location.isRequired()) {
            throw new IllegalStateException(problem, outage);
        }
        log.warn(problem + " Starting without it, because it is optional.");
        return null;
    }
}

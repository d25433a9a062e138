package dev.praetor.spring;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreachableException;
import dev.praetor.client.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Chooses the keys that an application starts with: the leader's or, during an outage, those of any server and then a
 * last known copy. Not thread-safe.
 *
 * <p>Only an outage falls back or skips an optional import. A denied token or hidden keys fail the start, because
 * waiting does not fix them and the application would run with the wrong settings.
 */
final class ImportReader {

    /** A version of an import that is available during an outage. */
    private record Fallback(String description, SortedMap<String, String> keys) {}

    private final Map<String, Watch<SortedMap<String, String>>> current = new HashMap<>();
    private final Map<String, Watch<SortedMap<String, String>>> stale = new HashMap<>();
    private final Environment environment;
    private final LastKnownFiles lastKnown;
    private final Log log;

    /** Starts all reads at once, so that an outage costs one timeout. They end with the client. */
    ImportReader(
            PraetorClient client, List<Import> imports, Environment environment, LastKnownFiles lastKnown, Log log) {
        this.environment = environment;
        this.lastKnown = lastKnown;
        this.log = log;
        for (Import location : imports) {
            current.computeIfAbsent(location.prefix(), prefix -> watch(client, prefix));
            stale.computeIfAbsent(location.prefix(), prefix -> watch(client.stale(), prefix));
        }
    }

    private static Watch<SortedMap<String, String>> watch(PraetorClient client, String prefix) {
        // Reading the watch throws its problem, so it need not be logged as well.
        return client.configuration(prefix).watchKeys().onProblem(problem -> {});
    }

    ImportedProperties read(Import location) {
        try {
            SortedMap<String, String> keys =
                    Objects.requireNonNull(current.get(location.prefix())).current();
            return ImportedProperties.of(location, location.select(keys), environment);
        } catch (UnreachableException outage) {
            return duringOutage(location, outage);
        } catch (PraetorException denied) {
            throw new IllegalStateException("Cannot import " + location + ". " + denied.getMessage(), denied);
        }
    }

    private ImportedProperties duringOutage(Import location, UnreachableException outage) {
        List<String> problems = new ArrayList<>();
        for (Fallback fallback : fallbacks(location, problems)) {
            try {
                ImportedProperties imported = ImportedProperties.of(location, fallback.keys(), environment);
                log.warn("Praetor is unreachable or has no leader. Starting with " + fallback.description() + " of "
                        + location + " until it responds.");
                return imported;
            } catch (InvalidConfigException invalid) {
                String problem = "Cannot use " + fallback.description() + ". " + invalid.getMessage();
                log.warn(problem);
                problems.add(problem);
            }
        }
        String problem = "Cannot import " + location + " because Praetor is unreachable or has no leader. Check"
                + " praetor.addresses and the servers. " + String.join(" ", problems);
        // The client does not accept an empty result from a server without a leader, which may have no data at all.
        boolean probablyEmpty = location.origin() != Import.Origin.NAMED
                && staleKeys(location.prefix()) == null
                && stale.keySet().stream().anyMatch(prefix -> staleKeys(prefix) != null);
        if (probablyEmpty) {
            log.warn("Starting without " + location + ", because a stale read found only the other imports.");
        } else if (location.isRequired()) {
            throw new IllegalStateException(problem, outage);
        } else {
            log.warn(problem + " Starting without it, because it is optional.");
        }
        return ImportedProperties.empty(location);
    }

    /**
     * Returns the newest version first, but suspect ones last. If all are suspect, the cause was probably something
     * else, such as a database that is down, and the starts take turns with them.
     */
    private List<Fallback> fallbacks(Import location, List<String> problems) {
        List<Fallback> fallbacks = new ArrayList<>();
        SortedMap<String, String> keys = staleKeys(location.prefix());
        if (keys != null) {
            fallbacks.add(new Fallback("a stale read", location.select(keys)));
        }
        LastKnownConfig files = lastKnown.of(location);
        if (files == null) {
            problems.add("To start during an outage, set praetor.last-known to a directory.");
            return fallbacks;
        }
        for (LastKnownConfig.Copy copy : LastKnownConfig.Copy.values()) {
            try {
                String description = "the copy from " + Files.getLastModifiedTime(files.file(copy));
                fallbacks.add(new Fallback(description, files.read(copy)));
            } catch (IOException failure) {
                if (copy == LastKnownConfig.Copy.VALIDATED) {
                    problems.add("There is no usable last known copy: " + failure + ".");
                }
            }
        }
        fallbacks.sort(Comparator.comparingInt(fallback -> files.suspicion(fallback.keys())));
        return fallbacks;
    }

    private @Nullable SortedMap<String, String> staleKeys(String prefix) {
        try {
            return Objects.requireNonNull(stale.get(prefix)).current();
        } catch (PraetorException unavailable) {
            return null;
        }
    }
}

package dev.praetor.spring;

import static org.springframework.util.StringUtils.hasText;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedMap;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link LastKnownConfig} of all imports. A failure is only logged.
 *
 * @param directory the value of {@code praetor.last-known}; without one, nothing is written
 */
record LastKnownFiles(@Nullable String directory, Log log) {

    private interface Write {
        void to(LastKnownConfig files, SortedMap<String, String> keys) throws IOException;
    }

    /** Returns null if no directory is set. */
    @Nullable
    LastKnownConfig of(Import location) {
        return hasText(directory) ? new LastKnownConfig(Path.of(directory), location) : null;
    }

    void save(LastKnownConfig.Copy copy, Collection<ImportedProperties> imports) {
        imports.forEach(each -> write(each.location(), each.keys(), (files, keys) -> files.write(copy, keys)));
    }

    void suspect(Import location, @Nullable SortedMap<String, String> version) {
        write(location, version, (files, keys) -> files.setSuspect(keys, true));
    }

    private void write(Import location, @Nullable SortedMap<String, String> keys, Write write) {
        LastKnownConfig files = of(location);
        try {
            if (files != null && keys != null) {
                write.to(files, keys);
            }
        } catch (IOException failure) {
            log.warn("Cannot save the last known copy of " + location + ": " + failure
                    + ". Set praetor.last-known to a writable directory.");
        }
    }
}

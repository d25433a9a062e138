package dev.praetor.agent.config;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Copies settings that map directly to {@code agent/self} fields, as listed in {@code debug-fields.txt}. Pure. */
final class DebugFields {

    private DebugFields() {}

    /** Copies the settings that are present. Other fields keep their defaults. */
    static void copy(Settings settings, DebugTree to) {
        KeyTable keys = KeyTable.load();
        for (String line : lines()) {
            int blank = line.indexOf(' ');
            String path = line.substring(0, blank);
            KeyTable.Key key = keys.path(path);
            if (key == null) {
                throw new IllegalStateException(
                        "debug-fields.txt names " + path + ", which is not a configuration key");
            }
            Object value = settings.find(path);
            if (value != null) {
                to.put(
                        line.substring(blank + 1),
                        key.kind() == Kind.DURATION ? settings.duration(path, Duration.ZERO) : value);
            }
        }
    }

    private static List<String> lines() {
        try (InputStream in = DebugFields.class.getResourceAsStream("debug-fields.txt")) {
            if (in == null) {
                throw new IllegalStateException("debug-fields.txt is not packaged");
            }
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
            return reader.lines().filter(line -> !line.startsWith("#")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.praetor.agent.config;

import dev.praetor.agent.config.key.AuditKeys;
import dev.praetor.agent.config.key.IgnoredKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The {@code audit} block.
 *
 * @param sinks empty if auditing is disabled
 * @param includeReads whether GET requests are logged
 */
public record AuditConfig(List<Sink> sinks, boolean includeReads) {

    private static final List<String> DEVICES = List.of("/dev/stdout", "/dev/stderr", "/dev/null");

    /**
     * A destination of the audit log.
     *
     * @param path absolute; a device, or the pattern of the file names
     * @param rotateDuration zero for no limit
     * @param rotateBytes 0 for no limit
     * @param maxFiles the number of files to keep, including the current one; 0 keeps all
     */
    public record Sink(
            String name,
            Path path,
            Set<PosixFilePermission> mode,
            Duration rotateDuration,
            long rotateBytes,
            long maxFiles) {

        public boolean isDevice() {
            return DEVICES.contains(path.toString());
        }
    }

    /**
     * Reads the block. Sinks are checked only if auditing is enabled.
     *
     * @throws ConfigException if a sink is invalid, or there is none
     */
    public static AuditConfig of(Settings settings) throws ConfigException {
        if (!settings.get(AuditKeys.ENABLED)) {
            return new AuditConfig(List.of(), false);
        }
        if (settings.get(IgnoredKeys.AUDIT_RPC)) {
            throw new ConfigException("audit.rpc_enabled is not supported: only HTTP requests are audited. Remove it");
        }
        List<Sink> sinks = new ArrayList<>();
        for (Map.Entry<String, Object> block : settings.get(AuditKeys.SINKS).entrySet()) {
            Sink sink = sink(block.getKey(), new Settings(Settings.mapOf(block.getValue())));
            if (sinks.stream().anyMatch(other -> other.path().equals(sink.path()))) {
                throw invalid(
                        sink.name(),
                        AuditKeys.PATH,
                        "differ from the paths of other sinks",
                        sink.path().toString());
            }
            sinks.add(sink);
        }
        if (sinks.isEmpty()) {
            throw new ConfigException("audit.enabled is true, but there is no sink. Add one, such as:"
                    + " audit { sink \"file\" { path = \"/var/log/praetor/audit.json\" } }");
        }
        return new AuditConfig(List.copyOf(sinks), settings.get(AuditKeys.INCLUDE_READS));
    }

    private static Sink sink(String name, Settings sink) throws ConfigException {
        requireValue(name, sink, AuditKeys.TYPE);
        requireValue(name, sink, AuditKeys.FORMAT);
        requireValue(name, sink, AuditKeys.DELIVERY_GUARANTEE);
        return new Sink(
                name,
                path(name, sink.get(AuditKeys.PATH)),
                mode(name, sink.get(AuditKeys.MODE)),
                rotateDuration(name, sink),
                limit(name, sink, AuditKeys.ROTATE_BYTES),
                limit(name, sink, AuditKeys.ROTATE_MAX_FILES));
    }

    private static void requireValue(String name, Settings sink, Key<String> key) throws ConfigException {
        String value = sink.get(key);
        if (!value.equals(key.defaultValue())) {
            throw invalid(name, key, "be " + GoQuote.quote(key.defaultValue()), value);
        }
    }

    private static Path path(String name, String text) throws ConfigException {
        try {
            Path path = Path.of(text).toAbsolutePath().normalize();
            if (!text.isEmpty() && !text.endsWith("/") && path.getFileName() != null) {
                return path;
            }
        } catch (InvalidPathException malformed) {
            // Reported below.
        }
        throw invalid(name, AuditKeys.PATH, "name a file", text);
    }

    private static Set<PosixFilePermission> mode(String name, String text) throws ConfigException {
        if (!text.matches("0?[0-7]{3}")) {
            throw invalid(name, AuditKeys.MODE, "be an octal string such as \"0600\"", text);
        }
        int bits = Integer.parseInt(text, 8);
        StringBuilder symbolic = new StringBuilder();
        for (int bit = 0; bit < 9; bit++) {
            symbolic.append((bits & (0400 >> bit)) == 0 ? '-' : "rwx".charAt(bit % 3));
        }
        return Set.copyOf(PosixFilePermissions.fromString(symbolic.toString()));
    }

    private static Duration rotateDuration(String name, Settings sink) throws ConfigException {
        if (!sink.has(AuditKeys.ROTATE_DURATION)) {
            return sink.get(AuditKeys.ROTATE_DURATION);
        }
        String text = sink.asWritten(AuditKeys.ROTATE_DURATION);
        try {
            Duration duration = GoDuration.parse(text);
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (GoParseException malformed) {
            // Reported below.
        }
        throw invalid(name, AuditKeys.ROTATE_DURATION, "be 0 or a positive duration such as \"24h\"", text);
    }

    private static long limit(String name, Settings sink, Key<Long> key) throws ConfigException {
        long value = sink.get(key);
        if (value < 0) {
            throw invalid(name, key, "not be negative", Long.toString(value));
        }
        return value;
    }

    private static ConfigException invalid(String name, Key<?> key, String rule, String value) {
        return new ConfigException("audit.sink[" + GoQuote.quote(name) + "]." + key.relativeName() + " must " + rule
                + ", got " + GoQuote.quote(value));
    }
}

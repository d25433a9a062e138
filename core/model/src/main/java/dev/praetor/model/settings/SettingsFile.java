package dev.praetor.model.settings;

import dev.praetor.model.wire.GoStruct;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-owned settings in one server's configuration files.
 *
 * @param server its node ID
 * @param installation identifies its data directory, because a replacement may reuse the node ID; empty if unknown
 * @param settings JSON values by setting name, or {@link #OPT_OUT}; may contain credentials
 */
@GoStruct("SettingsFile")
public record SettingsFile(
        String server, String installation, @Nullable Map<String, String> settings) {

    /** Stands for a block that turns a feature off on this server only, and so proposes no value. */
    public static final String OPT_OUT = "";

    /** The limit for the names and values of one server, in UTF-8 bytes. */
    public static final int MAX_BYTES = 256 << 10;

    public SettingsFile {
        settings = settings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    /** Creates a file of an unknown installation. */
    public SettingsFile(String server, Map<String, String> settings) {
        this(server, "", settings);
    }

    /** Returns whether another file is a later version of this one, so that their differences are edits. */
    public boolean precedes(SettingsFile later) {
        return server.equals(later.server) && (installation.isEmpty() || installation.equals(later.installation));
    }

    public Map<String, String> values() {
        return Objects.requireNonNull(settings);
    }

    /** Returns the value that this file proposes for a setting, or null. */
    public @Nullable String proposal(String name) {
        String value = values().get(name);
        return OPT_OUT.equals(value) ? null : value;
    }

    /** Returns the values that this file proposes, by setting name. */
    public Map<String, String> proposals() {
        Map<String, String> proposals = new TreeMap<>(values());
        proposals.values().removeIf(OPT_OUT::equals);
        return proposals;
    }

    /** Returns the sorted names of the settings for which this file proposes another value than the cluster's. */
    public List<String> overriddenBy(Map<String, String> cluster) {
        return values().keySet().stream()
                .filter(name -> proposal(name) != null && !Objects.equals(proposal(name), cluster.get(name)))
                .toList();
    }

    public long bytes() {
        return values().entrySet().stream()
                .mapToLong(entry -> (entry.getKey() + entry.getValue()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "SettingsFile[server=" + server + ", names=" + values().keySet() + "]";
    }
}

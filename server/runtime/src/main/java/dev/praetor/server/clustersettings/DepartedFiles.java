package dev.praetor.server.clustersettings;

import dev.praetor.base.Digests;
import dev.praetor.model.settings.SettingsFile;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces the values in a departed server's file with digests, which are enough to recognize an edit. Otherwise, the
 * state would keep old credentials that no operator can edit away. Pure.
 *
 * <p>A file stays as it is while it has a current value.
 */
final class DepartedFiles {

    /** No JSON value starts like this. */
    private static final String PREFIX = "sha256:";

    private DepartedFiles() {}

    /** Returns the file to keep, given the cluster's values. Idempotent. */
    static SettingsFile conceal(SettingsFile file, Map<String, String> cluster) {
        if (!Collections.disjoint(file.values().entrySet(), cluster.entrySet())) {
            return file;
        }
        Map<String, String> values = new TreeMap<>(file.values());
        values.replaceAll((_, value) ->
                value.equals(SettingsFile.OPT_OUT) || value.startsWith(PREFIX) ? value : digest(file, value));
        return new SettingsFile(file.server(), file.installation(), values);
    }

    /** Replaces each digest with the candidate value that it matches, if any. */
    static SettingsFile reveal(SettingsFile file, List<Map<String, String>> candidates) {
        Map<String, String> values = new TreeMap<>(file.values());
        for (Map<String, String> candidate : candidates) {
            values.replaceAll((name, value) -> {
                String known = candidate.get(name);
                return known != null && value.startsWith(PREFIX) && value.equals(digest(file, known)) ? known : value;
            });
        }
        return new SettingsFile(file.server(), file.installation(), values);
    }

    private static String digest(SettingsFile file, String value) {
        byte[] salted = (file.installation() + value).getBytes(StandardCharsets.UTF_8);
        return PREFIX + HexFormat.of().formatHex(Digests.sha256().digest(salted));
    }
}

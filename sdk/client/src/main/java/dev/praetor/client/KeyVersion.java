package dev.praetor.client;

import java.util.SortedMap;

/**
 * The keys under a prefix as one instance sees them: the stored version, or a candidate from {@code kv sync -canary}.
 *
 * {@snippet lang = java :
 * KeyVersion keys = client.configuration("myapp/config").reportingAs("myapp-1").watchVersions().current();
 * System.out.println(keys.isCandidate() ? "trying " + keys.candidate() : "stored at " + keys.index());
 * }
 *
 * @param values the values by full key name
 * @param index the index of the read
 * @param candidate the candidate's ID. For the stored version it is {@code none}, or empty if the instance cannot be a
 *     canary
 */
public record KeyVersion(SortedMap<String, String> values, long index, String candidate) {

    /**
     * Returns whether these values are only being tried. Never keep them as a last known good version.
     *
     * @return false for the stored version
     */
    public boolean isCandidate() {
        return !candidate.isEmpty() && !candidate.equals("none");
    }
}

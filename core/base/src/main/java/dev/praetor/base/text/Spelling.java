package dev.praetor.base.text;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds the name that a user probably meant, for suggestions in errors. Pure. */
public final class Spelling {

    /** Bounds the work. Longer names are not compared. */
    private static final int MAX_LENGTH = 64;

    private Spelling() {}

    /**
     * Returns the first of the most similar names, or {@code null} if none is similar. Letter case, hyphens and
     * underscores are ignored. A name may have one typo, or two if it has at least six characters.
     */
    public static @Nullable String nearest(String name, Collection<String> known) {
        if (name.length() > MAX_LENGTH) {
            return null;
        }
        String normalized = normalize(name);
        String nearest = null;
        int min = normalized.length() < 6 ? 2 : 3;
        for (String candidate : known) {
            String other = normalize(candidate);
            int distance = Math.abs(other.length() - normalized.length()) < min ? distance(normalized, other) : min;
            if (distance < min) {
                min = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    /** Counts insertions, deletions, substitutions and swaps of adjacent characters. */
    private static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int substituted = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(substituted, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}

package dev.praetor.agent.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;

/** The rules that reject or redirect a path before routing (http-api.md section 1.1). */
final class PathRules {
    private PathRules() {}

    /**
     * Returns whether every character of a decoded path is printable as Go defines it: letters, marks, numbers,
     * punctuation, symbols and the plain space.
     */
    static boolean isPrintable(String path) {
        for (int i = 0; i < path.length(); ) {
            int c = path.codePointAt(i);
            if (c < 0x80 ? c < ' ' || c == 0x7f : !isPrintableBeyondAscii(c)) {
                return false;
            }
            i += Character.charCount(c);
        }
        return true;
    }

    /** Explains why a path is not printable. Empty if the cause is only ASCII controls, which get Consul's empty body. */
    static Optional<String> explainUnprintable(String path) {
        return path.codePoints()
                .filter(c -> c >= 0x80 && !isPrintableBeyondAscii(c))
                .mapToObj(c -> "Invalid path: it contains the non-printable character U+%04X (%s)"
                        .formatted(c, Objects.requireNonNullElse(Character.getName(c), "unassigned")))
                .findFirst();
    }

    private static boolean isPrintableBeyondAscii(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.SPACE_SEPARATOR,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /**
     * Removes empty and dot segments, keeping a trailing slash. Returns the same instance if the path is already clean.
     */
    static String clean(String path) {
        if (path.startsWith("/") && !path.contains("//") && !path.contains("/.")) {
            return path;
        }
        Deque<String> segments = new ArrayDeque<>();
        String[] parts = path.split("/", -1);
        for (String part : parts) {
            if (part.equals("..")) {
                segments.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                segments.addLast(part);
            }
        }
        String cleaned = "/" + String.join("/", segments);
        boolean slashAtEnd = path.endsWith("/") && cleaned.length() > 1;
        String result = slashAtEnd ? cleaned + "/" : cleaned;
        return result.equals(path) ? path : result;
    }
}

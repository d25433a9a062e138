package dev.praetor.interop.documents;

import java.util.regex.Pattern;

/**
 * Compares the output shown in a page with the actual output. Whitespace is ignored and {@code …} matches any text.
 * Pure.
 */
final class ExpectedOutput {

    private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private ExpectedOutput() {}

    /** Returns whether the fragments between the {@code …} markers appear in the output in order. */
    static boolean matches(String documented, String actual) {
        String output = withoutSpace(actual);
        int from = 0;
        for (String part : documented.split("…", -1)) {
            String expected = withoutSpace(part);
            int found = output.indexOf(expected, from);
            if (found < 0) {
                return false;
            }
            from = found + expected.length();
        }
        return true;
    }

    /** Like {@link #matches}, but ignores numbers and UUIDs, which differ between runs. */
    static boolean matchesIgnoringNumbers(String documented, String actual) {
        return matches(withoutNumbers(documented), withoutNumbers(actual));
    }

    private static String withoutNumbers(String text) {
        return NUMBER.matcher(UUID.matcher(text).replaceAll("ID")).replaceAll("0");
    }

    private static String withoutSpace(String text) {
        return SPACE.matcher(text).replaceAll("");
    }
}

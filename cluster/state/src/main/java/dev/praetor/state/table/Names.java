package dev.praetor.state.table;

/** How names are compared (semantics.md row 4.4). */
public final class Names {

    private Names() {}

    /** A name in lower case, character by character as Go does it, independent of language and context. */
    public static String lower(String name) {
        for (int position = 0; position < name.length(); position++) {
            char character = name.charAt(position);
            if (character >= 0x80 || (character >= 'A' && character <= 'Z')) {
                return lowerSlowPath(name);
            }
        }
        return name;
    }

    private static String lowerSlowPath(String name) {
        StringBuilder lower = new StringBuilder(name.length());
        name.codePoints().map(Character::toLowerCase).forEach(lower::appendCodePoint);
        return lower.toString();
    }

    public static boolean same(String left, String right) {
        return lower(left).equals(lower(right));
    }
}

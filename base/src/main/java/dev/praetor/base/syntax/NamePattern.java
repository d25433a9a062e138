package dev.praetor.base.syntax;

/**
 * A pattern for file and key names, as in {@code .gitignore}. The JDK's globs are not used, because they backtrack and
 * reject some keys as paths. Matching takes at most the pattern's length times the name's. Pure.
 *
 * @param glob anchored at the start of a name
 */
record NamePattern(String glob) {

    static NamePattern of(String pattern) {
        String glob = pattern.endsWith("/") ? pattern.substring(0, pattern.length() - 1) : pattern;
        String anchored = glob.contains("/") ? glob.replaceFirst("^\\.?/", "") : "**/" + glob;
        return new NamePattern(pattern.endsWith("/") ? anchored + "/**" : anchored);
    }

    /** Returns whether the pattern matches a name or one of its directories. */
    boolean matches(String name) {
        // The offsets in the name at which the pattern so far can end.
        boolean[] ends = new boolean[name.length() + 1];
        ends[0] = true;
        int at = 0;
        while (at < glob.length()) {
            at += advance(at, name, ends);
        }
        for (int end = 0; end < name.length(); end++) {
            if (ends[end] && name.charAt(end) == '/') {
                return true;
            }
        }
        return ends[name.length()];
    }

    /** Applies the pattern's element at an offset, and returns its length. */
    private int advance(int at, String name, boolean[] ends) {
        if (glob.startsWith("**/", at)) {
            boolean started = false;
            for (int end = 1; end < ends.length; end++) {
                started |= ends[end - 1];
                ends[end] |= started && name.charAt(end - 1) == '/';
            }
            return 3;
        }
        char wanted = glob.charAt(at);
        if (wanted == '*') {
            boolean crossesSlashes = glob.startsWith("**", at);
            for (int end = 1; end < ends.length; end++) {
                ends[end] |= ends[end - 1] && (crossesSlashes || name.charAt(end - 1) != '/');
            }
            return crossesSlashes ? 2 : 1;
        }
        for (int end = name.length(); end > 0; end--) {
            char found = name.charAt(end - 1);
            ends[end] = ends[end - 1] && (wanted == '?' ? found != '/' : found == wanted);
        }
        ends[0] = false;
        return 1;
    }
}

package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/**
 * The patterns of {@code -exclude}. As in {@code .gitignore}, a pattern without an inner slash matches a name at any
 * depth, and an excluded directory excludes everything in it.
 */
record ExcludedNames(List<PathMatcher> matchers) {

    static ExcludedNames of(List<String> patterns) throws ClientException {
        List<PathMatcher> matchers = new ArrayList<>();
        for (String pattern : patterns) {
            String glob = pattern.endsWith("/") ? pattern.substring(0, pattern.length() - 1) : pattern;
            try {
                if (glob.startsWith("**/") || !glob.contains("/")) {
                    String name = glob.startsWith("**/") ? glob.substring(3) : glob;
                    matchers.add(glob(name));
                    matchers.add(glob("**/" + name));
                } else {
                    matchers.add(glob(glob.replaceFirst("^\\.?/", "")));
                }
            } catch (PatternSyntaxException e) {
                throw new ClientException("invalid -exclude " + GoQuote.quote(pattern) + ": " + e.getDescription());
            }
        }
        return new ExcludedNames(matchers);
    }

    private static PathMatcher glob(String pattern) {
        return FileSystems.getDefault().getPathMatcher("glob:" + pattern);
    }

    /** Whether a pattern matches a name or one of its directories. */
    boolean contains(String name) {
        if (matchers.isEmpty()) {
            return false;
        }
        try {
            for (Path path = Path.of(name); path != null; path = path.getParent()) {
                for (PathMatcher matcher : matchers) {
                    if (matcher.matches(path)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (InvalidPathException notAFile) {
            // No file on this system has the name, so its key must not be pruned either.
            return true;
        }
    }
}

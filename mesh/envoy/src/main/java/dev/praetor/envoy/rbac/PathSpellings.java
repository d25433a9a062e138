package dev.praetor.envoy.rbac;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds regular expressions for the spellings of a path that remain after Envoy's normalization, and that common web
 * servers treat as the same: repeated or encoded slashes, encoded characters, and parameters such as {@code ;v=1}. Pure.
 *
 * <p>Having Envoy merge and decode slashes would be simpler, but that changes the path that the application receives.
 */
final class PathSpellings {
    private static final String SLASH = "(?:[/\\\\]|%2[fF]|%5[cC])";
    private static final String DOT = "(?:\\.|%2[eE])";
    private static final String PARAMETERS = "(?:;[^/]*)?";

    /** Everything that separates two segments, including empty and {@code .} segments. */
    private static final String SEPARATOR = "(?:" + PARAMETERS + SLASH + "(?:" + DOT + "?" + PARAMETERS + SLASH + ")*)";

    /** A path with a {@code ..} segment that Envoy has not resolved, as in {@code /a/..%2Fb}. It may lead anywhere. */
    static final String TRAVERSAL = ".*" + SLASH + DOT + "{2}(?:(?:;|" + SLASH + ").*)?";

    /** One element of an RE2 expression: quoted text, an escape, a character class, or a character. */
    private static final Pattern REGEX_ELEMENT = Pattern.compile(
            "\\\\Q.*?(?:\\\\E|$)|\\\\.|\\[\\^?+]?+(?:\\[:\\^?[a-z]+:]|\\\\.|[^]])*+]|.", Pattern.DOTALL);

    private static final Pattern PATH_ELEMENT = Pattern.compile("/+|%\\p{XDigit}{2}|.", Pattern.DOTALL);

    private PathSpellings() {}

    static String ofExact(String path) {
        return spellings(path) + PARAMETERS;
    }

    static String ofPrefix(String prefix) {
        return spellings(prefix) + ".*";
    }

    /** Widens the literal slashes of an expression. The result matches every path that the original does. */
    static String ofRegex(String regex) {
        String widened = REGEX_ELEMENT.matcher(regex).replaceAll(match -> {
            String element = match.group();
            if (element.startsWith("\\Q")) {
                String closed = element.endsWith("\\E") ? element : element + "\\E";
                return Matcher.quoteReplacement(closed.replace("/", "\\E" + SEPARATOR + "\\Q"));
            }
            return Matcher.quoteReplacement(List.of("/", "\\/", "[/]").contains(element) ? SEPARATOR : element);
        });
        return "(?:" + widened + ")" + PARAMETERS;
    }

    private static String spellings(String path) {
        return PATH_ELEMENT.matcher(path).replaceAll(match -> Matcher.quoteReplacement(spellingsOf(match.group())));
    }

    private static String spellingsOf(String element) {
        if (element.startsWith("/") || element.equalsIgnoreCase("%2f")) {
            return SEPARATOR;
        }
        if (element.length() == "%00".length()) {
            int decoded = HexFormat.fromHexDigits(element, 1, element.length());
            return "(?:(?i:" + element + ")|\\x" + HexFormat.of().toHexDigits((byte) decoded) + ")";
        }
        String encoded = HexFormat.of().withPrefix("%").formatHex(element.getBytes(StandardCharsets.UTF_8));
        return "(?:" + Principals.quote(element) + "|(?i:" + encoded + "))";
    }
}

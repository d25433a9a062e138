package dev.praetor.base.text;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Removes credentials from a URL before it appears in a log, an error or the output of a check. Accepts malformed URLs,
 * which errors quote too.
 */
public final class RedactedUrl {

    private static final String HIDDEN = "hidden";

    /** A query parameter is secret if its name, without separators and in lower case, contains one of these. */
    private static final List<String> SECRET_WORDS = List.of(
            "token",
            "secret",
            "passw",
            "passphrase",
            "credential",
            "signature",
            "authorization",
            "apikey",
            "accesskey");

    /** Secret names that are too short to search for inside other names. */
    private static final Set<String> SECRET_NAMES = Set.of("key", "auth", "sig", "pass", "pwd", "jwt");

    /** A query parameter's name, if it has one, and its value. */
    private static final Pattern PARAMETER = Pattern.compile("([^&=]*=)?([^&]*)");

    private RedactedUrl() {}

    /** The URL with {@code hidden} in place of its password and of every query value, since any can be a secret. */
    public static String of(String url) {
        String redacted = withoutPassword(url);
        int start = redacted.indexOf('?') + 1;
        return start == 0
                ? redacted
                : redacted.substring(0, start)
                        + PARAMETER
                                .matcher(redacted.substring(start))
                                .replaceAll(match -> match.group(2).isEmpty() ? "$0" : "$1" + HIDDEN);
    }

    private static String withoutPassword(String url) {
        int slashes = url.indexOf("//");
        int start = slashes >= 0 && slashes == indexOfAny(url, "/?#@", 0) ? slashes + 2 : 0;
        int end = indexOfAny(url, "/?#", start);
        int at = url.lastIndexOf('@', end);
        if (at < start && hasInvalidPort(url.substring(start, end))) {
            // An unescaped delimiter in the password ended the authority early.
            at = url.lastIndexOf('@');
        }
        if (at < start) {
            return url;
        }
        // A user name without a password is usually a token.
        int colon = url.indexOf(':', start);
        return url.substring(0, colon >= 0 && colon < at ? colon + 1 : start) + HIDDEN + url.substring(at);
    }

    private static boolean hasInvalidPort(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon > authority.lastIndexOf(']')
                && !authority.substring(colon + 1).chars().allMatch(Character::isDigit);
    }

    /**
     * A query string of the agent's own API, with {@code replacement} in place of the values of secret parameters.
     * Names may be percent-encoded.
     */
    public static String query(String query, String replacement) {
        StringBuilder out = new StringBuilder();
        int start = 0;
        while (start <= query.length()) {
            int end = indexOfAny(query, "&", start);
            String parameter = query.substring(start, end);
            int equals = parameter.indexOf('=');
            boolean secret = equals >= 0 && isSecret(parameter.substring(0, equals));
            out.append(start == 0 ? "" : "&")
                    .append(secret ? parameter.substring(0, equals + 1) + replacement : parameter);
            start = end + 1;
        }
        return out.toString();
    }

    private static boolean isSecret(String encodedName) {
        String name =
                decoded(encodedName).toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
        return SECRET_NAMES.contains(name) || SECRET_WORDS.stream().anyMatch(name::contains);
    }

    private static String decoded(String name) {
        try {
            return URLDecoder.decode(name, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return name;
        }
    }

    /** The index of the first of some characters, or the length of the text. */
    private static int indexOfAny(String text, String characters, int from) {
        int at = from;
        while (at < text.length() && characters.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return at;
    }
}

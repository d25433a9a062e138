package dev.praetor.agent.config;

import dev.praetor.agent.discover.AddressCommand;
import dev.praetor.agent.discover.DiscoverSpec;
import dev.praetor.base.text.RedactedUrl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces secrets in the reported configuration with {@code hidden}: values with secret-looking names, secrets inside
 * strings ({@code secret_access_key=…}, {@code ?token=…}, {@code X-Consul-Token: …}) and the passwords and query values of URLs. Consul
 * redacts names that contain key, token or secret; this class also redacts passwords, and a check's header values,
 * request body and script arguments. Pure.
 */
final class Secrets {

    static final String HIDDEN = "hidden";

    private static final String WORDS = "key|token|secret|passw|passphrase|credential";

    /** {@code name=value} or {@code name: value} with a secret name, up to the next whitespace, quote or ampersand. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?i)([\\w.-]{0,64}(?:" + WORDS + ")[\\w.-]{0,64}(?:=|:\\s?))([^\\s&\"']+)");

    /** A secret in a cloud auto-join entry, where a value may be quoted and may have spaces before it. */
    private static final Pattern DISCOVERY =
            Pattern.compile("(?i)((?:" + WORDS + ")[\\w.-]{0,64}\"?\\s*=\\s*)(\"(?:[^\"\\\\]++|\\\\.)*+\"?|\\S+)");

    /** {@code Authorization: Bearer …} to the end of the string. */
    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(authorization:\\s?)(.+)", Pattern.DOTALL);

    /** {@code //user:password@}. */
    private static final Pattern ADDRESS = Pattern.compile("(//[^\\s/?#:@]*:)([^\\s/?#]+)(@)");

    /** A URL with a query, in which any value can be a secret. */
    private static final Pattern QUERY = Pattern.compile("://[^\\s?\"']{0,2048}+\\?[^\\s\"']+");

    /** Substrings that mark a name as secret, ignoring case. */
    private static final List<String> MARKERS = List.of((WORDS + "|authorization|cookie").split("\\|", -1));

    /** Names that contain such a substring but are not secret. */
    private static final Set<String> NOT_SECRET =
            Set.of("tokenlocality", "introtokenfile", "privatekeytype", "privatekeybits", "aclenablekeylistpolicy");

    private Secrets() {}

    /** Returns a redacted copy of a tree. */
    static Map<String, @Nullable Object> hide(Map<String, @Nullable Object> tree) {
        Map<String, @Nullable Object> out = new LinkedHashMap<>();
        tree.forEach((name, value) -> out.put(name, hide(isSecret(name), value)));
        if (out.get("ScriptArgs") instanceof List<?> command) {
            hideCheckInput(out, command);
        }
        return out;
    }

    /** No pattern finds every secret here, as {@code -pPASSWORD} and {@code X-Auth} show. */
    private static void hideCheckInput(Map<String, @Nullable Object> check, List<?> command) {
        List<@Nullable Object> words = hide(true, command);
        if (!words.isEmpty()) {
            words.set(0, command.getFirst());
        }
        check.put("ScriptArgs", words);
        if (check.get("Header") instanceof Map<?, ?> headers) {
            Map<String, @Nullable Object> hidden = new LinkedHashMap<>();
            headers.forEach((name, values) -> hidden.put(String.valueOf(name), hide(true, values)));
            check.put("Header", hidden);
        }
        if (check.get("Body") instanceof String body && !body.isEmpty()) {
            check.put("Body", HIDDEN);
        }
    }

    private static boolean isSecret(String name) {
        return hasMarker(name) && !name.endsWith("TTL") && !NOT_SECRET.contains(name.toLowerCase(Locale.ROOT));
    }

    private static boolean hasMarker(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return MARKERS.stream().anyMatch(lower::contains);
    }

    private static @Nullable Object hide(boolean secret, @Nullable Object value) {
        return switch (value) {
            case String text -> secret ? HIDDEN : hide(text);
            case Map<?, ?> map -> hide(DebugTree.objectOf(map));
            case List<?> list -> hide(secret, list);
            case null, default -> value;
        };
    }

    private static List<@Nullable Object> hide(boolean secret, List<?> list) {
        List<@Nullable Object> out = new ArrayList<>();
        for (Object each : list) {
            out.add(hide(secret, each));
        }
        return out;
    }

    /** Redacts the secrets in a string. */
    static String hide(String text) {
        return hideNamed(AddressCommand.isCommand(text) ? AddressCommand.hideArguments(text, HIDDEN) : text);
    }

    private static String hideNamed(String text) {
        String hidden = replace(ADDRESS, DiscoverSpec.isSpec(text) ? replace(DISCOVERY, text) : text);
        hidden = QUERY.matcher(hidden).replaceAll(url -> Matcher.quoteReplacement(RedactedUrl.of(url.group())));
        // The substring test is much faster than the patterns, and few strings pass it.
        return hasMarker(hidden) ? replace(ASSIGNMENT, replace(AUTHORIZATION, hidden)) : hidden;
    }

    private static String replace(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.replaceAll(match ->
                Matcher.quoteReplacement(match.group(1) + HIDDEN + (match.groupCount() > 2 ? match.group(3) : "")));
    }
}

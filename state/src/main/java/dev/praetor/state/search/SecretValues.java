package dev.praetor.state.search;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guesses whether a KV entry holds a secret. Search omits the excerpt of such a value, because a client cannot tell
 * from a fragment that it should be masked. The plan of a sync masks the secrets. This is not
 * access control. The web UI masks values by the same rules
 * ({@code ui/src/text/secrets.ts}), and both are tested against {@code ui/src/text/secrets.cases.txt}.
 */
public final class SecretValues {

    public static final String MASK = "••••••••";

    private static final String WORD = "(?:passw(?:or)?d|passphrase|secret|token|credential|requirepass|masterauth"
            + "|(?:api|access|private|encryption|signing|license|master)[-_.]?key"
            + "|(?<![a-z])(?:pass|pwd|pw|encrypt)(?![a-z]))";

    private static final Pattern NAME = Pattern.compile(WORD + "|(?:^|\\.)key$", Pattern.CASE_INSENSITIVE);

    private static final Pattern FOLDER =
            Pattern.compile("(?:^|/)(?:secrets?|credentials?|passwords?|tokens?)/", Pattern.CASE_INSENSITIVE);

    private static final String VENDOR_PREFIX =
            "\\b(?:AKIA|gh[pousr]_|glpat-|xox[abp]-|[sr]k_live_|hvs\\.|eyJ)[\\w-]{12}";

    /** Follows a secret's name if the name is itself a value, as in {@code name="password" value=}. */
    private static final String VALUE_FIELD =
            "(?:\\s{1,200}+\\w{1,20}+=\"[^\"]{0,100}+\"){0,3}[,\\s]{1,200}+[\"']?value[\"']?";

    /** Every repetition is bounded, so matching takes linear time. */
    private static final Pattern CONTENT = Pattern.compile(
            WORD + "[\\w.-]{0,40}+[\\\\\"']{0,2}+(?:" + VALUE_FIELD + ")?[ \\t]{0,40}+[:=>{]"
                    + "|@(?:tcp|unix)\\("
                    + "|(?:requirepass|masterauth)[\"',]{0,2}+[ \\t]"
                    + "|://[^\\s:/@]{0,100}+:[^\\s@]{1,200}+@"
                    + "|PRIVATE KEY"
                    + "|(?-i:" + VENDOR_PREFIX + ")",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern PRIVATE_KEY = Pattern.compile("PRIVATE KEY", Pattern.CASE_INSENSITIVE);
    private static final Pattern VENDOR_TOKEN = Pattern.compile(VENDOR_PREFIX + "[\\w.-]*+");
    private static final Pattern URL_PASSWORD = Pattern.compile("(://[^\\s:/@]{0,100}+:)[^\\s@]{1,200}+@");

    /** A secret field: its name, the separator, and a quoted string or the rest of the line. */
    private static final Pattern FIELD = Pattern.compile(
            "(" + WORD + "[\\w.-]{0,40}+[\\\\\"']{0,2}+[ \\t]{0,40}+)([:=>{][ \\t]*+)"
                    + "(\"(?:[^\"\\\\\\n]++|\\\\.)*+\"(?!\")|[^\\r\\n]*+)",
            Pattern.CASE_INSENSITIVE);

    /** A field value that may continue on later lines: a block, a list, a heredoc or an unclosed string. */
    private static final Pattern OPEN_ENDED =
            Pattern.compile("^(?:\\z|[{\\[|><]|\"\"\"|'''|\"[^\"]*+\\z|'[^']*+\\z)|\\\\\\z");

    private SecretValues() {}

    static boolean looksSecret(String key, byte[] value) {
        return hasSecretName(key)
                || CONTENT.matcher(new String(value, StandardCharsets.ISO_8859_1))
                        .find();
    }

    private static boolean hasSecretName(String key) {
        return NAME.matcher(key.substring(key.lastIndexOf('/') + 1)).find()
                || FOLDER.matcher(key).find();
    }

    /** Returns a value with {@link #MASK} in place of its secrets, or of all of it if their end is unclear. */
    public static String mask(String key, String value) {
        if (hasSecretName(key) || PRIVATE_KEY.matcher(value).find()) {
            return value.isEmpty() ? value : MASK;
        }
        StringBuilder masked = new StringBuilder();
        Matcher field = FIELD.matcher(value);
        while (field.find()) {
            String separator = field.group(2);
            String secret = field.group(3);
            if (separator.startsWith(">")
                    || separator.startsWith("{")
                    || OPEN_ENDED.matcher(secret).find()) {
                return MASK;
            }
            field.appendReplacement(masked, secret.startsWith("\"") ? "$1$2\"" + MASK + "\"" : "$1$2" + MASK);
        }
        String withoutPasswords = URL_PASSWORD.matcher(field.appendTail(masked)).replaceAll("$1" + MASK + "@");
        return VENDOR_TOKEN.matcher(withoutPasswords).replaceAll(MASK);
    }
}

package dev.praetor.state.search;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Guesses whether a KV entry holds a secret. Search omits the excerpt of such a value, because a client cannot tell
 * from a fragment that it should be masked. This is not access control. The web UI masks by the same signs
 * ({@code agent/ui/src/text/secrets.ts}), and both are tested against {@code agent/ui/src/text/secrets.cases.txt}.
 */
final class SecretValues {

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
}

package dev.praetor.model.history;

import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.ACLToken;
import java.util.regex.Pattern;

/**
 * The names of authors. Pure.
 *
 * <p>A login is named {@code METHOD:SUBJECT} or {@code NAME (METHOD:SUBJECT)}, and any other token by its description. A
 * user can often choose the readable name, and an operator any description, so neither may pass for an identity. The
 * readable name therefore has no colon or parenthesis, and a description that looks like a login gets a prefix.
 */
public final class AuthorNames {

    private static final int MAX_DESCRIPTION = 256;
    private static final int MAX_IDENTITY_NAME = 128;
    private static final Pattern LOGIN = Pattern.compile("(?s)\\S+:\\S.*|[^:()]+\\(\\S+:.+\\)");
    private static final Pattern NAMED_LOGIN = Pattern.compile("(?s)^[^:()]+ \\((.+)\\)$");
    private static final Pattern LOGIN_META = Pattern.compile("(?s)(token created via (?:OIDC )?login): .*");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private AuthorNames() {}

    public static String of(ACLToken token) {
        if (!token.identity().isEmpty()) {
            return ofLogin(token.identity(), token.identityName());
        }
        boolean isDescribed =
                !token.description().isEmpty() && token.authMethod().isEmpty();
        String name =
                Excerpt.of(isDescribed || token.name().isEmpty() ? token.description() : token.name(), MAX_DESCRIPTION);
        return isLogin(name) ? "token: " + name : name;
    }

    private static String ofLogin(String identity, String identityName) {
        return identityName.isEmpty() ? identity : identityName + " (" + identity + ")";
    }

    /** Returns whether a search term is a login's identity, its readable name in any case, or its author name. */
    public static boolean selects(String term, String identity, String identityName) {
        return term.equalsIgnoreCase(identityName)
                || NAMED_LOGIN.matcher(term).replaceFirst("$1").equals(identity);
    }

    /** Returns a string in the form that {@link ACLToken#identityName} allows. */
    public static String identityName(String text) {
        return Excerpt.of(text, MAX_IDENTITY_NAME).replaceAll("[:()]", "_");
    }

    /** Removes the parts of a description that could be secret: a login's metadata, and anything shaped like a token. */
    static String redact(String name) {
        return isLogin(name)
                ? name
                : UUID.matcher(LOGIN_META.matcher(name).replaceFirst("$1")).replaceAll("<hidden>");
    }

    private static boolean isLogin(String name) {
        return name.contains(":") && LOGIN.matcher(name.strip()).matches();
    }
}

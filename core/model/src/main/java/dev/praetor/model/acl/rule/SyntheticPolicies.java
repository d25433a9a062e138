package dev.praetor.model.acl.rule;

import com.google.re2j.Pattern;
import dev.praetor.base.go.GoQuote;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Generates the policies for identities and templated policies (semantics.md 11.8, http-api.md row 36). They are never
 * stored; expanded tokens and previews generate them on demand. A service identity uses {@link PolicyTemplate#SERVICE},
 * and a node identity {@link PolicyTemplate#NODE}.
 */
public final class SyntheticPolicies {

    private static final int MAX_NAME_LENGTH = 256;
    private static final Pattern IDENTITY_NAME = Pattern.compile("[a-z0-9](?:[a-z0-9_-]*[a-z0-9])?");

    /** Consul appends a hash's initial value to the rules instead of hashing them. */
    private static final String ID_SUFFIX = "6c62272e07bb014262b821756295c58d";

    private static final String NAME_PREFIX = "synthetic-policy-";

    private SyntheticPolicies() {}

    /**
     * Renders a template's rules.
     *
     * @param name the service, node or gateway name; ignored unless {@link PolicyTemplate#hasName}
     */
    public static String rules(PolicyTemplate template, String name) {
        return template.template().replace("{{.Name}}", escape(name));
    }

    /** Escapes a name. A gateway name may contain quotes, which must not end the enclosing string. */
    private static String escape(String name) {
        String quoted = RuleText.quoted(name);
        return quoted.substring(1, quoted.length() - 1);
    }

    /** Returns the policy ID for generated rules. Its length grows with the rules. */
    public static String id(String rules) {
        return HexFormat.of().formatHex(rules.getBytes(StandardCharsets.UTF_8)) + ID_SUFFIX;
    }

    /** Returns the policy name for generated rules. */
    public static String name(String rules) {
        return NAME_PREFIX + id(rules);
    }

    /** Returns whether a name is that of a synthetic policy. */
    public static boolean isSynthetic(String name) {
        return name.startsWith(NAME_PREFIX) && name.endsWith(ID_SUFFIX);
    }

    public static String description(PolicyTemplate template) {
        return "synthetic policy generated from templated policy: " + template.templateName();
    }

    /**
     * Validates the variables of a templated policy. Returns Consul's error message, to which callers prepend the
     * context, or {@code null} if they are valid.
     *
     * @param name the variable; empty if it was omitted, {@code null} if the whole variables object was omitted
     */
    public static @Nullable String validationError(PolicyTemplate template, @Nullable String name) {
        if (!template.hasName()) {
            return null;
        }
        if (name == null) {
            return schemaError("Invalid type. Expected: object, given: null");
        }
        return switch (template) {
            case SERVICE -> isIdentityName(name) ? null : "service identity " + GoQuote.quote(name) + nameError();
            case NODE -> isIdentityName(name) ? null : "node identity " + GoQuote.quote(name) + " " + nameError();
            default -> name.isEmpty() ? schemaError("name is required") : null;
        };
    }

    private static String schemaError(String error) {
        return "1 error occurred:\n\t* " + error + "\n\n";
    }

    private static String nameError() {
        return " has an invalid name. Only lowercase alphanumeric characters, '-' and '_' are allowed";
    }

    /** Returns whether a name is valid for a service or node identity. */
    public static boolean isIdentityName(String name) {
        return name.length() <= MAX_NAME_LENGTH && IDENTITY_NAME.matcher(name).matches();
    }
}

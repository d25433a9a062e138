package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLAuthMethod;
import java.util.HashMap;
import java.util.Map;

/** Builds the names of login tokens from an auth method's {@code TokenNameFormat}. Pure. */
public final class TokenNameFormat {

    private TokenNameFormat() {}

    /**
     * Returns the name of an identity's token, which is empty if the auth method has no format. The variables are those
     * of bind names, {@code auth_method_name} and {@code auth_method_type}.
     *
     * @throws MethodException if the format is malformed or uses an unknown variable
     */
    public static String apply(ACLAuthMethod method, Identity identity) throws MethodException {
        Map<String, String> values = new HashMap<>(identity.projected());
        values.put("auth_method_name", method.name());
        values.put("auth_method_type", method.type());
        try {
            return Interpolation.of(method.tokenNameFormat(), values);
        } catch (MethodException e) {
            throw new MethodException(
                    "invalid TokenNameFormat " + GoQuote.quote(method.tokenNameFormat()) + ": " + e.text());
        }
    }
}

package dev.praetor.server.auth.method;

import dev.praetor.base.json.JsonNumber;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a JWT (RFC 7519). Times are Unix seconds, or 0 if absent.
 *
 * @param all every claim by name
 * @param issuer empty if absent
 */
record Claims(
        Map<String, @Nullable Object> all,
        String issuer,
        List<String> audience,
        long issuedAt,
        long notBefore,
        long expiry) {

    /** Times are clamped to this value so that adding them cannot overflow. */
    private static final long MAX_TIME = 1L << 53;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    /**
     * Parses a JWT payload.
     *
     * @throws MethodException with Go's message if it is not a claims set
     */
    static Claims parse(byte[] payload) throws MethodException {
        JsonObject all = JsonObject.parse(payload, "jwt.Claims");
        all.text("jti");
        return of(all, all);
    }

    /**
     * Reads an OpenID Connect ID token as leniently as Consul does: times may be quoted, {@code aud} may be null, and
     * {@code jti} may have any type.
     */
    static Claims parseIdToken(byte[] payload) throws MethodException {
        JsonObject all = JsonObject.parse(payload, "oidc.idToken");
        Map<String, @Nullable Object> normalized = new HashMap<>(all.members());
        normalized.remove("aud", null);
        for (String name : List.of("iat", "nbf", "exp")) {
            if (all.get(name) instanceof String text && NUMBER.matcher(text).matches()) {
                normalized.put(name, new JsonNumber(text));
            }
        }
        return of(all, new JsonObject(all.type(), normalized));
    }

    /** Claim mappings see {@code all}, the claims as they were signed. */
    private static Claims of(JsonObject all, JsonObject normalized) throws MethodException {
        all.text("sub");
        return new Claims(
                all.members(),
                all.text("iss"),
                audience(normalized),
                time(normalized, "iat"),
                time(normalized, "nbf"),
                time(normalized, "exp"));
    }

    private static List<String> audience(JsonObject all) throws MethodException {
        if (!all.members().containsKey("aud")) {
            return List.of();
        }
        Object value = all.get("aud");
        List<String> audience = new ArrayList<>();
        for (Object each : value instanceof List<?> list ? list : Arrays.asList(value)) {
            if (!(each instanceof String text)) {
                throw new MethodException(
                        "go-jose/go-jose/jwt: expected string or array value to unmarshal to Audience");
            }
            audience.add(text);
        }
        return List.copyOf(audience);
    }

    private static long time(JsonObject all, String name) throws MethodException {
        Object value = all.get(name);
        if (value == null || value instanceof JsonNumber) {
            return value == null
                    ? 0
                    : Math.clamp(GoIntegers.of(((JsonNumber) value).doubleValue()), -MAX_TIME, MAX_TIME);
        }
        throw new MethodException("go-jose/go-jose/jwt: expected number value to unmarshal NumericDate");
    }
}

package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.model.wire.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps claims to an identity's {@code value.…} and {@code list.…} fields. Immutable.
 *
 * @param values value names by claim; a claim that begins with a slash is a JSON pointer (RFC 6901)
 * @param lists list names by claim
 */
record ClaimMapping(Map<String, String> values, Map<String, String> lists) {

    Identity emptyIdentity() {
        Map<String, String> noValues = new TreeMap<>();
        values.values().forEach(name -> noValues.put(name, ""));
        Map<String, List<String>> noLists = new TreeMap<>();
        lists.values().forEach(name -> noLists.put(name, List.of()));
        return identity("", "", noValues, noLists);
    }

    /** Claims that the token does not have are missing in selectors and empty in names, as in Consul. */
    Identity identity(Claims claims) throws MethodException {
        Map<String, String> foundValues = new TreeMap<>();
        for (Map.Entry<String, String> mapping : values.entrySet()) {
            Object claim = complete(claims.all(), mapping.getKey());
            if (claim != null) {
                foundValues.put(mapping.getValue(), value(mapping.getKey(), claim));
            }
        }
        Map<String, List<String>> foundLists = new TreeMap<>();
        for (Map.Entry<String, String> mapping : lists.entrySet()) {
            Object claim = complete(claims.all(), mapping.getKey());
            if (claim != null) {
                foundLists.put(mapping.getValue(), list(mapping.getKey(), claim));
            }
        }
        String email = "true".equals(text(claims.all().get("email_verified")))
                        && claims.all().get("email") instanceof String address
                ? address
                : "";
        return identity(subject(claims, foundValues), email, foundValues, foundLists);
    }

    /** A JWT need not have a subject. The mapped claims are then all that tells its holders apart. */
    private static String subject(Claims claims, Map<String, String> mapped) {
        if (claims.all().get("sub") instanceof String subject && !subject.isEmpty()) {
            return subject;
        }
        JsonWriter out = new JsonWriter();
        out.any(mapped);
        return new String(out.toByteArray(), StandardCharsets.UTF_8);
    }

    private Identity identity(
            String subject, String email, Map<String, String> knownValues, Map<String, List<String>> knownLists) {
        Map<String, String> projected = new HashMap<>();
        values.values().forEach(name -> projected.put(SelectorNames.VALUE + "." + name, ""));
        knownValues.forEach((name, value) -> projected.put(SelectorNames.VALUE + "." + name, value));
        return new Identity(
                subject, email, Map.of(SelectorNames.VALUE, knownValues, SelectorNames.LIST, knownLists), projected);
    }

    /**
     * Rejects a claim that the issuer has replaced with a reference (OpenID Connect Core 1.0, section 5.6.2) or with
     * Microsoft Entra's {@code hasgroups}. If it were treated as empty, a {@code not in} selector would match.
     */
    private static @Nullable Object complete(Map<String, @Nullable Object> claims, String claim)
            throws MethodException {
        String name = claim.startsWith("/") ? unescape(claim.split("/", -1)[1]) : claim;
        boolean elsewhere = (claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(name))
                || (name.equals("groups") && "true".equals(text(claims.get("hasgroups"))));
        if (elsewhere && claims.get(name) == null) {
            throw new MethodException("the provider left the mapped claim " + GoQuote.quote(name)
                    + " out of the token, as it may for users with many groups; configure it to send fewer values");
        }
        return find(claims, claim);
    }

    private static String unescape(String pointerPart) {
        return pointerPart.replace("~1", "/").replace("~0", "~");
    }

    private static @Nullable Object find(Map<String, @Nullable Object> claims, String claim) {
        if (!claim.startsWith("/")) {
            return claims.get(claim);
        }
        Object found = claims;
        for (String part : claim.substring(1).split("/", -1)) {
            String name = unescape(part);
            found = switch (found) {
                case Map<?, ?> map -> map.get(name);
                case List<?> list
                when name.matches("[0-9]{1,9}") && Integer.parseInt(name) < list.size() ->
                    list.get(Integer.parseInt(name));
                case null, default -> null;
            };
        }
        return found;
    }

    private static String value(String claim, Object value) throws MethodException {
        String text = text(value);
        if (text == null) {
            throw new MethodException(
                    "error converting claim '" + claim + "' to string from unknown type " + GoText.type(value));
        }
        return text;
    }

    private static List<String> list(String claim, Object value) throws MethodException {
        if (value instanceof Map<?, ?>) {
            throw new MethodException(GoQuote.quote(claim) + " list claim could not be converted to string list");
        }
        List<String> strings = new ArrayList<>();
        for (Object each : value instanceof List<?> list ? list : List.of(value)) {
            String text = text(each);
            if (text == null) {
                throw new MethodException("value " + GoText.of(each) + " in " + GoQuote.quote(claim)
                        + " list claim could not be parsed as string");
            }
            if (!text.isEmpty()) {
                strings.add(text);
            }
        }
        return strings;
    }

    /** Truncates numbers to integers. Returns {@code null} if the value is not a scalar. */
    private static @Nullable String text(@Nullable Object value) {
        return switch (value) {
            case String text -> text;
            case Boolean flag -> flag.toString();
            case JsonNumber number -> Long.toString(GoIntegers.of(number.doubleValue()));
            case null, default -> null;
        };
    }
}

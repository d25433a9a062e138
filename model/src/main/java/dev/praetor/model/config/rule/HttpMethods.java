package dev.praetor.model.config.rule;

import dev.praetor.base.go.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for the methods of HTTP requests. */
final class HttpMethods {

    private static final Set<String> ALL =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "CONNECT", "OPTIONS", "TRACE");

    private HttpMethods() {}

    static boolean isOne(String method) {
        return ALL.contains(method);
    }

    static @Nullable List<String> normal(@Nullable List<String> methods) {
        return EntryValidation.each(methods, method -> method.toUpperCase(Locale.ROOT));
    }

    /**
     * @param place the prefix for error messages
     */
    static void require(String place, @Nullable List<String> methods) {
        Set<String> seen = new HashSet<>();
        for (String method : EntryValidation.list(methods)) {
            EntryValidation.require(
                    isOne(method), place + "Methods contains an invalid method " + GoQuote.quote(method));
            EntryValidation.require(
                    seen.add(method), place + "Methods contains " + GoQuote.quote(method) + " more than once");
        }
    }

    /** Requires at most one of the three path matchers, and returns whether one is set. */
    static boolean requirePath(String place, String gap, String exact, String prefix, String regex) {
        EntryValidation.require(
                exact.isEmpty() || exact.startsWith("/"),
                place + gap + "PathExact doesn't start with '/': " + GoQuote.quote(exact));
        EntryValidation.require(
                prefix.isEmpty() || prefix.startsWith("/"),
                place + gap + "PathPrefix doesn't start with '/': " + GoQuote.quote(prefix));
        int paths = EntryValidation.count(!exact.isEmpty(), !prefix.isEmpty(), !regex.isEmpty());
        EntryValidation.require(
                paths <= 1, place + " should only contain at most one of PathExact, PathPrefix, or PathRegex");
        return paths == 1;
    }
}

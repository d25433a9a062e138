package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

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

    static boolean isValid(String method) {
        return ALL.contains(method);
    }

    static @Nullable List<String> normalize(@Nullable List<String> methods) {
        return EntryValidation.mapEach(methods, method -> method.toUpperCase(Locale.ROOT));
    }

    /**
     * @param location the prefix for error messages
     */
    static void require(String location, @Nullable List<String> methods) {
        Set<String> seen = new HashSet<>();
        for (String method : orEmpty(methods)) {
            EntryValidation.require(
                    isValid(method), location + "Methods contains an invalid method " + GoQuote.quote(method));
            EntryValidation.require(
                    seen.add(method), location + "Methods contains " + GoQuote.quote(method) + " more than once");
        }
    }

    /** Requires at most one of the three path matchers, and returns whether one is set. */
    static boolean requirePath(String location, String separator, String exact, String prefix, String regex) {
        EntryValidation.require(
                exact.isEmpty() || exact.startsWith("/"),
                location + separator + "PathExact doesn't start with '/': " + GoQuote.quote(exact));
        EntryValidation.require(
                prefix.isEmpty() || prefix.startsWith("/"),
                location + separator + "PathPrefix doesn't start with '/': " + GoQuote.quote(prefix));
        int paths = EntryValidation.count(!exact.isEmpty(), !prefix.isEmpty(), !regex.isEmpty());
        EntryValidation.require(
                paths <= 1, location + " should only contain at most one of PathExact, PathPrefix, or PathRegex");
        return paths == 1;
    }
}

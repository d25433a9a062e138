package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.filter.EnvoyRegexp;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the mistakes in one route for which Envoy would reject all routes of a listener. */
final class RouteCheck {
    /** An escaped percent sign, or one of Envoy's command operators. */
    private static final Pattern SUBSTITUTION = Pattern.compile("%%|%[A-Z0-9_]+(?:\\([^)]*\\))?(?::[0-9]+)?%");

    private static final Pattern LINE_BREAK = Pattern.compile("[\\x00\\r\\n]");

    private RouteCheck() {}

    /**
     * Returns a route, virtual host or match unchanged.
     *
     * @throws UnavailableException if it has an invalid regular expression, path or header
     */
    static Message check(Message message) {
        message.fields().forEach(RouteCheck::field);
        return message;
    }

    private static void field(String name, Object value) {
        switch (value) {
            case List<?> list -> list.forEach(element -> field(name, element));
            case Message option
            when name.endsWith("_headers_to_add") -> {
                modifiedHeader(option.string("header.key"));
                String text = option.string("header.value");
                if (SUBSTITUTION.matcher(text).replaceAll("").contains("%")
                        || LINE_BREAK.matcher(text).find()) {
                    throw UnavailableException.failed(
                            "the value of the header " + GoQuote.quote(option.string("header.key"))
                                    + " has a line break or a single %; write %% for a percent sign");
                }
            }
            case Message message -> check(message);
            case String header when name.endsWith("_headers_to_remove") -> modifiedHeader(header);
            case String regex when name.equals("regex") -> regex(regex);
            case String text
            when name.equals("name") || name.equals("prefix_rewrite") -> {
                if (LINE_BREAK.matcher(text).find() || (text.isEmpty() && name.equals("name"))) {
                    throw UnavailableException.failed("invalid " + name + " " + GoQuote.quote(text));
                }
            }
            default -> {}
        }
    }

    private static void modifiedHeader(String name) {
        if (name.isEmpty()
                || name.startsWith(":")
                || name.equalsIgnoreCase("host")
                || LINE_BREAK.matcher(name).find()) {
            throw UnavailableException.failed("Envoy cannot modify the header " + GoQuote.quote(name));
        }
    }

    private static void regex(String regex) {
        try {
            EnvoyRegexp.check(regex);
        } catch (GoParseException e) {
            throw UnavailableException.failed(
                    "invalid regular expression " + GoQuote.quote(regex) + ": " + e.getMessage());
        }
    }
}

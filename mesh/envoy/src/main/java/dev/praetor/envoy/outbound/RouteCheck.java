package dev.praetor.envoy.outbound;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.CommandOperators;
import dev.praetor.envoy.common.EnvoyRanges;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.envoy.type.Meter;
import dev.praetor.model.filter.EnvoyRegexp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Finds the mistakes in one route for which Envoy would reject all routes of a listener. */
public final class RouteCheck {
    private static final int MAX_ADDED_HEADERS = 1000;
    private static final int MAX_PARAMETER_BYTES = 1024;

    private RouteCheck() {}

    /**
     * Returns a route, virtual host or match unchanged.
     *
     * @throws UnavailableException if it has an invalid regular expression, path or header
     */
    public static Message check(Message message) {
        message.fields().forEach(RouteCheck::field);
        return message;
    }

    /** Returns the error that {@link #check} would throw. */
    public static Optional<String> error(Message message) {
        try {
            check(message);
            return Optional.empty();
        } catch (UnavailableException e) {
            return Optional.of(e.getMessage());
        }
    }

    private static void field(String name, Object value) {
        switch (value) {
            case List<?> list
            when name.endsWith("_headers_to_add") && list.size() > MAX_ADDED_HEADERS ->
                throw UnavailableException.failed(
                        list.size() + " added headers exceed Envoy's limit of " + MAX_ADDED_HEADERS);
            case List<?> list -> list.forEach(element -> field(name, element));
            case Message option
            when name.endsWith("_headers_to_add") ->
                addedHeader(option.string("header.key"), option.string("header.value"));
            case Message parameter
            when name.equals("query_parameters") ->
                requireSize("the name of a query parameter", check(parameter).string("name"), MAX_PARAMETER_BYTES);
            case Message message -> check(message);
            case String header when name.endsWith("_headers_to_remove") -> modifiedHeader(header);
            case String regex when name.equals("regex") -> regex(regex);
            case String text
            when name.equals("name") || name.equals("header_name") || name.equals("prefix_rewrite") -> {
                if (!EnvoyRanges.isHeaderText(text) || (text.isEmpty() && name.equals("name"))) {
                    throw UnavailableException.failed("invalid " + name + " " + GoQuote.quote(text));
                }
            }
            default -> {}
        }
    }

    /**
     * Checks a header that Envoy adds. Errors omit the value, which may be a credential.
     *
     * @throws UnavailableException if the name or value is invalid
     */
    public static void addedHeader(String name, String value) {
        requireSize("the name of a header", name, EnvoyRanges.MAX_HEADER_BYTES);
        modifiedHeader(name);
        String subject = "the value of the header " + GoQuote.quote(name);
        requireSize(subject, value, EnvoyRanges.MAX_HEADER_BYTES);
        if (!EnvoyRanges.isHeaderText(value)) {
            throw UnavailableException.failed(subject + " has a line break or a null character");
        }
        CommandOperators.require(subject, value);
    }

    private static void requireSize(String subject, String text, int limit) {
        if (text.getBytes(StandardCharsets.UTF_8).length > limit) {
            throw UnavailableException.failed(subject + " exceeds Envoy's limit of " + limit + " bytes");
        }
    }

    private static void modifiedHeader(String name) {
        if (name.isEmpty()
                || name.startsWith(":")
                || name.equalsIgnoreCase("host")
                || !EnvoyRanges.isHeaderText(name)) {
            throw UnavailableException.failed("Envoy cannot modify the header " + GoQuote.quote(name));
        }
    }

    private static void regex(String regex) {
        try {
            Meter.charge(EnvoyRegexp.check(regex));
        } catch (GoParseException e) {
            throw UnavailableException.failed(
                    "invalid regular expression " + GoQuote.quote(regex) + ": " + e.getMessage());
        }
    }
}

package dev.praetor.agent.config.template;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A template function.
 *
 * @param parameters the parameter types; empty if {@code variadic}
 * @param variadic whether it accepts any number of arguments of any type
 */
record Function(List<Type> parameters, boolean variadic, Body body) {

    interface Body {

        @Nullable
        Object apply(List<@Nullable Object> arguments) throws TemplateException;
    }

    /** A parameter type. */
    enum Type {
        TEXT("string", "string"),
        NUMBER("int", "integer"),
        COUNT("uint", "unsigned integer"),
        ADDRESSES("sockaddr.IfAddrs", ""),
        ANYTHING("interface {}", "");

        private final String goName;
        private final String constant;

        Type(String goName, String constant) {
            this.goName = goName;
            this.constant = constant;
        }

        /** Returns the Go type name. */
        String goName() {
            return goName;
        }

        /** Returns the expected kind of literal, or an empty string if none is accepted. */
        String constant() {
            return constant;
        }

        /** Returns whether a value has this type. Numbers may be strings, as in go-sockaddr's documentation. */
        boolean accepts(@Nullable Object value) {
            return switch (this) {
                case TEXT -> value instanceof String;
                case NUMBER ->
                    value instanceof Long || (value instanceof String text && text.matches("[+-]?[0-9]{1,9}"));
                case COUNT ->
                    (value instanceof Long number && number >= 0)
                            || (value instanceof String text && text.matches("[0-9]{1,9}"));
                case ADDRESSES -> value instanceof Addresses;
                case ANYTHING -> true;
            };
        }
    }

    static Function of(Body body, Type... parameters) {
        return new Function(List.of(parameters), false, body);
    }

    static Function ofVariadic(Body body) {
        return new Function(List.of(), true, body);
    }
}

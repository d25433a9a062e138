package dev.praetor.agent.config.template;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Operations on template values: strings, integers, booleans, addresses, lists, structs and {@code nil}. Pure. */
final class Values {

    private Values() {}

    /** Returns whether {@code if} treats the value as true. */
    static boolean isTrue(@Nullable Object value) {
        return switch (value) {
            case null -> false;
            case Boolean flag -> flag;
            case Long number -> number != 0;
            case String text -> !text.isEmpty();
            case Addresses addresses -> !addresses.all().isEmpty();
            case List<?> list -> !list.isEmpty();
            default -> true;
        };
    }

    /** Returns the elements of a list, or null for any other value. */
    static @Nullable List<?> elements(@Nullable Object value) {
        return switch (value) {
            case Addresses addresses -> addresses.all();
            case List<?> list -> list;
            case null, default -> null;
        };
    }

    /** Formats a value for output. */
    static String format(@Nullable Object value) {
        return value == null ? "<no value>" : value.toString();
    }

    /** Returns the Go type name of a value. */
    static String type(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case Boolean flag -> "bool";
            case Long number -> "int";
            case String text -> "string";
            case Addresses addresses -> "sockaddr.IfAddrs";
            case List<?> list -> "[]string";
            case Map<?, ?> fields -> "struct";
            default -> "sockaddr.IfAddr";
        };
    }
}

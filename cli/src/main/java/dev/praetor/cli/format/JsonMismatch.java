package dev.praetor.cli.format;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds Go's error messages for JSON values of the wrong type. */
public final class JsonMismatch {

    private JsonMismatch() {}

    /**
     * Creates the error for a value of the wrong type.
     *
     * @param content the actual value
     * @param into the expected Go type, such as {@code struct field Entry.key of type string}
     */
    public static JsonSyntaxException of(@Nullable Object content, String into) {
        String kind = switch (content) {
            case String text -> "string";
            case JsonNumber number -> "number";
            case Boolean bool -> "bool";
            case List<?> list -> "array";
            case null, default -> "object";
        };
        return new JsonSyntaxException("json: cannot unmarshal " + kind + " into Go " + into);
    }

    /** The error for a number that does not fit. */
    public static JsonSyntaxException ofNumber(JsonNumber number, String into) {
        return new JsonSyntaxException("json: cannot unmarshal number " + number.text() + " into Go " + into);
    }
}

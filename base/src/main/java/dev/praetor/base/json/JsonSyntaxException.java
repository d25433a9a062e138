package dev.praetor.base.json;

import dev.praetor.base.text.TextPosition;
import org.jspecify.annotations.Nullable;

/** Invalid JSON. The message is that of Go's {@code encoding/json}. */
public final class JsonSyntaxException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable TextPosition place;

    public JsonSyntaxException(String message) {
        this(message, null);
    }

    JsonSyntaxException(String message, @Nullable TextPosition place) {
        super(message, null, false, false);
        this.place = place;
    }

    /** Returns the message followed by the error's position, if known. */
    public String located() {
        return place == null ? String.valueOf(getMessage()) : getMessage() + " (" + place + ")";
    }
}

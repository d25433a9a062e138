package dev.praetor.base.json;

import dev.praetor.base.text.TextPosition;
import org.jspecify.annotations.Nullable;

/** Invalid JSON. The message is that of Go's {@code encoding/json}. */
public final class JsonSyntaxException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable TextPosition position;

    public JsonSyntaxException(String message) {
        this(message, null);
    }

    JsonSyntaxException(String message, @Nullable TextPosition position) {
        super(message, null, false, false);
        this.position = position;
    }

    /** Returns the message followed by the error's position, if known. */
    public String messageWithPosition() {
        return position == null ? String.valueOf(getMessage()) : getMessage() + " (" + position + ")";
    }
}

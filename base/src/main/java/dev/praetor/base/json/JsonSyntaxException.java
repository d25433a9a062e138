package dev.praetor.base.json;

import dev.praetor.base.text.TextProblem;
import org.jspecify.annotations.Nullable;

/** Invalid JSON. The message is that of Go's {@code encoding/json}. */
public final class JsonSyntaxException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable TextProblem problem;

    public JsonSyntaxException(String message) {
        this(message, null);
    }

    JsonSyntaxException(String message, @Nullable TextProblem problem) {
        super(message, null, false, false);
        this.problem = problem;
    }

    @Nullable
    TextProblem problem() {
        return problem;
    }

    /** Returns the message followed by the error's position, if known. */
    public String messageWithPosition() {
        return problem == null ? String.valueOf(getMessage()) : getMessage() + " (" + problem.position() + ")";
    }
}

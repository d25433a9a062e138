package dev.praetor.client.json;

/** Thrown for invalid JSON or a value that does not match its type. The message gives the location and the value. */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String summary;

    public JsonException(String message) {
        this("", message);
    }

    /** The message is the summary followed by the details, which may quote a value. */
    JsonException(String summary, String details) {
        super(summary + details);
        this.summary = summary;
    }

    /** Returns the part of the message that contains no value; may be empty. */
    public String summary() {
        return summary;
    }

    /** Returns the exception for a type mismatch. */
    static JsonException mismatch(String path, String expected, Object found) {
        return new JsonException(
                (path.isEmpty() ? "" : path + ": ") + "expected " + expected, ", got " + excerpt(found));
    }

    private static String excerpt(Object found) {
        String text = JsonText.write(found);
        return text.length() <= 100 ? text : text.substring(0, 100) + "…";
    }
}

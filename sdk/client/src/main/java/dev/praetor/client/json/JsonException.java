package dev.praetor.client.json;

/** Thrown for invalid JSON or a value that does not match its type. The message gives the location and the value. */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public JsonException(String message) {
        super(message);
    }

    /** Returns the exception for a type mismatch. */
    static JsonException mismatch(String path, String expected, Object found) {
        return new JsonException(
                (path.isEmpty() ? "" : path + ": ") + "expected " + expected + ", got " + excerpt(found));
    }

    private static String excerpt(Object found) {
        String text = JsonText.write(found);
        return text.length() <= 100 ? text : text.substring(0, 100) + "…";
    }
}

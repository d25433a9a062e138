package dev.praetor.client.json;

/** Thrown for invalid JSON or a value that does not match its type. The message gives the location and the value. */
public final class JsonException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public JsonException(String message) {
        super(message);
    }

    /** Returns the exception for a type mismatch. */
    static JsonException mismatch(String place, String expected, Object found) {
        return new JsonException(
                (place.isEmpty() ? "" : place + ": ") + "expected " + expected + ", got " + shown(found));
    }

    private static String shown(Object found) {
        String text = JsonText.write(found);
        return text.length() <= 100 ? text : text.substring(0, 100) + "…";
    }
}

package dev.praetor.base.text;

/** Shortens user input for errors and logs, so that repeating it costs bounded memory. */
public final class Excerpt {

    /** Longer than any real name or value that an error quotes. */
    private static final int DEFAULT_LENGTH = 1024;

    private Excerpt() {}

    /** The text, or its first 1,024 characters followed by {@code ...}. */
    public static String of(String text) {
        return of(text, DEFAULT_LENGTH);
    }

    /** The text, or its first {@code maxLength} characters followed by {@code ...}. */
    public static String of(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return text.substring(0, end) + "...";
    }
}

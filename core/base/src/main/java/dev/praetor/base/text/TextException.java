package dev.praetor.base.text;

import java.io.IOException;

/** The input is not readable text. The message gives the position and a remedy, but not the file name. */
public final class TextException extends IOException {

    private static final long serialVersionUID = 1;

    TextException(String message) {
        super(message);
    }

    /** The message, never {@code null}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}

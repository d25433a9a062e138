package dev.praetor.agent.http;

import java.io.IOException;

/** Translates bind failures to Go's error messages. */
public final class BindErrors {

    private BindErrors() {}

    /** Returns the cause without context, such as {@code address already in use}. */
    public static String reason(IOException e) {
        String message = String.valueOf(e.getMessage());
        if (message.contains("in use")) {
            return "address already in use";
        }
        if (message.contains("Cannot assign requested address")) {
            return "cannot assign requested address";
        }
        if (message.contains("No such file or directory")) {
            return "no such file or directory";
        }
        if (message.contains("too long") || message.contains("Invalid argument")) {
            return "invalid argument";
        }
        return message.contains("Permission denied") ? "permission denied" : message;
    }
}

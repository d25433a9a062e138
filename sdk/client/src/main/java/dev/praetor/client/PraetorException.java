package dev.praetor.client;

import org.jspecify.annotations.Nullable;

/**
 * The base class of the client's exceptions. The message ends with a suggested remedy.
 *
 * {@snippet lang = java :
 * try {
 *     client.keys().put("app/color", "blue");
 * } catch (PraetorException failure) {
 *     System.err.println("Failed to set the color: " + failure.getMessage());
 * }
 * }
 *
 * <p>The subclass tells the caller how to recover: retry later after an {@link UnreachableException}, read before
 * retrying after an {@link UncertainException}, and fix the request or its permissions after a
 * {@link RefusedException}.
 */
public abstract class PraetorException extends RuntimeException {

    private static final long serialVersionUID = 1;

    PraetorException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

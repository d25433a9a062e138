package dev.praetor.server.journal;

import org.jspecify.annotations.Nullable;

/** A journal's store failed or is damaged. */
final class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1;

    StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

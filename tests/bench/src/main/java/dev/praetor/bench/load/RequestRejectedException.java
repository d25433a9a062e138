package dev.praetor.bench.load;

import java.io.IOException;

/** Thrown when the agent rejects a request that must succeed. */
public final class RequestRejectedException extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    /**
     * @param message the rejected request and the reason
     */
    public RequestRejectedException(int status, String message) {
        super("status " + status + ": " + message);
        this.status = status;
    }

    /** Returns the HTTP status of the response. */
    public int status() {
        return status;
    }
}

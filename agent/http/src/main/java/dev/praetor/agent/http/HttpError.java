package dev.praetor.agent.http;

/** Rejects a request with an HTTP status and Consul's error message. */
public final class HttpError extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    public HttpError(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public int status() {
        return status;
    }
}

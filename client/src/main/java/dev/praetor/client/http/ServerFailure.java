package dev.praetor.client.http;

import java.io.IOException;

/** An agent answered that it cannot at the moment. */
public final class ServerFailure extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    /** Keeps status and words of the answer. */
    public ServerFailure(Answer answer) {
        super(
                answer.status() == 429
                        ? "too many requests or connections; raise limits.http_max_conns_per_client of the agent, or"
                                + " use fewer watches"
                        : "status " + answer.status() + ", " + answer.excerpt());
        this.status = answer.status();
    }

    /** Whether the agent asks for fewer requests. */
    public boolean isBusy() {
        return status == 429;
    }

    /** Whether the request cannot have changed anything. */
    boolean didNothing() {
        return isBusy() || String.valueOf(getMessage()).contains("No cluster leader");
    }
}

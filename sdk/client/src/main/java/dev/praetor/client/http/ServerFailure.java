package dev.praetor.client.http;

import java.io.IOException;

/** A response that reports a temporary failure: a 5xx status or 429. */
public final class ServerFailure extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    /** Keeps the status and message of the response. */
    public ServerFailure(AgentResponse answer) {
        super(
                answer.status() == 429
                        ? "too many requests or connections; raise limits.http_max_conns_per_client of the agent, or"
                                + " use fewer watches"
                        : "status " + answer.status() + ", " + answer.excerpt());
        this.status = answer.status();
    }

    /** Returns whether the agent is rate limiting. */
    public boolean isBusy() {
        return status == 429;
    }

    /** Returns whether the request definitely had no effect. */
    boolean didNothing() {
        return isBusy() || String.valueOf(getMessage()).contains("No cluster leader");
    }
}

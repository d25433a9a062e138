package dev.praetor.client.http;

import java.io.IOException;
import java.util.regex.Pattern;

/** A response that reports a temporary failure: a 5xx status, 429, or a denial during an outage. */
public final class ServerFailure extends IOException {

    private static final long serialVersionUID = 1;

    /** These endpoints report invalid input with status 500, so there only known errors are temporary. */
    private static final Pattern VALIDATING = Pattern.compile("/v1/(acl|config|query|event|agent/service)\\b.*");

    private final int status;
    private final boolean rejected;

    /** Keeps the status and message of the response. */
    public ServerFailure(AgentResponse response) {
        super(describe(response));
        this.status = response.status();
        this.rejected = response.isAclOutage()
                || response.error() == AgentError.NO_LEADER
                || response.error() == AgentError.NO_SERVERS;
    }

    private static String describe(AgentResponse response) {
        if (response.status() == 429) {
            return "too many requests or connections; raise limits.http_max_conns_per_client of the agent, or use"
                    + " fewer watches";
        }
        return response.isAclOutage()
                ? "no server is available to resolve the ACL token"
                : "status " + response.status() + ", " + response.excerpt();
    }

    /** Returns whether a response is a failure that a retry may resolve, as opposed to a result or a rejection. */
    public static boolean isTemporary(Request request, AgentResponse response) {
        if (response.isAclOutage()) {
            return true;
        }
        if (response.status() == 501 && response.isFromAgent()) {
            // The servers lack a feature.
            return false;
        }
        if (response.status() != 500) {
            return response.status() > 500 || response.status() == 429;
        }
        AgentError error = response.error();
        if (error == AgentError.NO_LEADER || error == AgentError.NO_SERVERS || error == AgentError.UNAVAILABLE) {
            return true;
        }
        return error != AgentError.NO_PATH_TO_DATACENTER
                && error != AgentError.INVALID_FILTER
                && !(response.isFromAgent()
                        && VALIDATING.matcher(request.target()).matches());
    }

    /** Returns whether the agent is rate limiting. */
    public boolean isRateLimited() {
        return status == 429;
    }

    /** Returns whether the request definitely had no effect. */
    boolean hadNoEffect() {
        return isRateLimited() || rejected;
    }
}

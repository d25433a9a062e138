package dev.praetor.agent.join;

import dev.praetor.agent.config.NodeConfig;
import dev.praetor.base.time.Backoff;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.QueryPacing;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.JoinMethods;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets a new agent token when the current one is deleted or lost in a restore. Owned by one thread. */
final class TokenReplacement implements Routine {

    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(3));

    private final EnrolledAgent agent;
    private final CredentialFiles files;
    private final QueryPacing pacing = new QueryPacing(BACKOFF);
    private String secret;
    private boolean lost;

    private TokenReplacement(EnrolledAgent agent, CredentialFiles files, String secret) {
        this.agent = agent;
        this.files = files;
        this.secret = secret;
    }

    /** Gives the agent its stored token. A token that is missing or unreadable is replaced in the first round. */
    static TokenReplacement load(EnrolledAgent agent, CredentialFiles files) {
        String secret = "";
        try {
            secret = files.readToken();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("error", e.getMessage()).log("failed to read the agent's ACL token");
        }
        agent.tokens().setEnrolled(secret);
        return new TokenReplacement(agent, files, secret);
    }

    @Override
    public Duration runOnce() throws IOException, InterruptedException {
        if (!secret.isEmpty() && !lost) {
            try {
                return watch();
            } catch (IOException e) {
                Duration delay = pacing.failed(ThreadLocalRandom.current());
                if (!ErrorCode.of(e).isAclNotFound()) {
                    // Other components report unreachable servers.
                    return delay;
                }
            }
        }
        lost = true;
        replace();
        lost = false;
        return MIN_INTERVAL;
    }

    /** A blocking query fails as soon as its token is gone. This one rarely wakes up for any other reason. */
    private Duration watch() throws IOException, InterruptedException {
        NodeConfig node = agent.config().get().node();
        QueryOptions options = new QueryOptionsBuilder()
                .token(secret)
                .minQueryIndex(pacing.index())
                .allowStale(true)
                .build();
        NodeSpecificRequest request = new NodeSpecificRequest(node.datacenter(), node.name(), "", false, options);
        long started = Clock.SYSTEM.nanoTime();
        long index = agent.router()
                .call(HealthMethods.NODE_CHECKS, request, Caller.SELF)
                .await()
                .value()
                .meta()
                .index();
        return pacing.responded(index, Duration.ofNanos(Clock.SYSTEM.nanoTime() - started), MIN_INTERVAL);
    }

    private void replace() throws IOException, InterruptedException {
        String current = agent.call(JoinMethods.AGENT_TOKEN, files.readCredentials(), "");
        if (!current.equals(secret)) {
            agent.tokens().setEnrolled(current);
            files.writeToken(current);
            secret = current;
            LOG.info("received a new ACL token for this agent");
        }
    }
}

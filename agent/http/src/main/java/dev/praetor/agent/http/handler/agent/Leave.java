package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import java.time.Duration;

/** {@code PUT /v1/agent/leave}: leaves the cluster, responds, then shuts down the agent. */
public record Leave(Timers timers, Action action) implements Handler {

    /** Leaves the cluster and shuts down the agent. */
    public interface Action {

        /**
         * Starts leaving. The reply completes once the agent may shut down, and fails if it is still a voter. May be
         * called repeatedly.
         */
        Reply<Done> leave();

        /** Starts shutting down the agent without waiting. */
        void left();
    }

    /** Long enough to send the response. */
    private static final Duration DELAY = Duration.ofMillis(100);

    @Override
    public Reply<Response> handle(Request request) {
        // An agent whose leave has failed is no longer in the gossip pool either, so it stops too.
        return action.leave()
                .map(_ -> {
                    timers.schedule(DELAY, action::left);
                    return Response.empty();
                })
                .otherwise(cause -> {
                    timers.schedule(DELAY, action::left);
                    return Reply.failed(cause);
                });
    }
}

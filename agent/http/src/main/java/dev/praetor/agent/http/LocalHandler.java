package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;

/**
 * Handles an endpoint that the agent serves locally, subject to the permissions of the client's token.
 * {@link AclGuard#withPermissions} adapts it to a {@link Handler}.
 */
@FunctionalInterface
public interface LocalHandler {

    /**
     * Performs the validation that Consul does before it resolves the token.
     *
     * @return a function that serves the request with the given permissions
     * @throws HttpError if the request is invalid regardless of the token
     */
    Function<Permissions, Reply<Response>> handle(Request request);
}

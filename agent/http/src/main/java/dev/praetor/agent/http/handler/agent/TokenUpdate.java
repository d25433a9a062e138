package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.wire.JsonMode;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code PUT /v1/agent/token/<target>}: sets one of the agent's ACL tokens (http-api.md row 64).
 *
 * @param blocking runs blocking work
 */
public record TokenUpdate(AgentTokens tokens, Executor blocking) implements Handler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    @Override
    public Reply<Response> handle(Request request) {
        AgentTokenBody body = Bodies.read(request, AgentTokenBodyCodec.INSTANCE, JsonMode.STRICT);
        String target = request.argumentText();
        AgentToken token = AgentToken.of(target);
        if (token == null) {
            throw new HttpError(404, "Token \"" + target + "\" is unknown");
        }
        return Reply.by(blocking, () -> {
            try {
                tokens.set(token, body.token());
            } catch (IOException cause) {
                LOG.atWarn().addKeyValue("error", cause.getMessage()).log("failed to persist tokens");
                throw new HttpError(
                        500,
                        "Failed to persist tokens - " + cause.getMessage()
                                + ". The token is in effect until the next reload or restart");
            }
            LOG.atInfo().addKeyValue("token", target).log("Updated agent's ACL token");
            return Response.empty();
        });
    }
}

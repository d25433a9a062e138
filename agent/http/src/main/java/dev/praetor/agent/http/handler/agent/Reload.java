package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * {@code PUT /v1/agent/reload}.
 *
 * @param executor runs blocking work
 */
public record Reload(Executor executor, Action action) implements Handler {

    /** Rereads the configuration and applies the reloadable settings. Blocks. */
    public interface Action {

        /**
         * Reloads the configuration.
         *
         * @throws RuntimeException with a message for the client if the configuration is invalid, in which case nothing
         *     changes
         */
        void reload();

        /** Describes the changed settings that the last reload could not apply, and how to apply them. */
        default List<String> warnings() {
            return List.of();
        }
    }

    @Override
    public Reply<Response> handle(Request request) {
        return run().map(warnings -> withWarnings(Response.empty(), warnings));
    }

    /** Reloads the configuration, and returns the {@linkplain Action#warnings warnings}. */
    public Reply<List<String>> run() {
        return Reply.by(executor, () -> {
            try {
                action.reload();
                return action.warnings();
            } catch (RuntimeException cause) {
                throw new HttpError(500, String.valueOf(cause.getMessage()));
            }
        });
    }

    public static Response withWarnings(Response response, List<String> warnings) {
        return warnings.isEmpty() ? response : response.with("X-Praetor-Warning", String.join("; ", warnings));
    }
}

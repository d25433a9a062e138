package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.Point;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code at} parameter, which reads a past state. */
final class PastReads {

    static final String HEADER = "X-Praetor-At";

    /** The paths that take the parameter. Other endpoints ignore it, as they do any unknown parameter. */
    private static final List<String> PATHS = List.of(
            "/v1/kv/",
            "/v1/catalog/node",
            "/v1/catalog/service",
            "/v1/catalog/connect/",
            "/v1/health/service/",
            "/v1/health/connect/",
            "/v1/health/checks/",
            "/v1/health/node/",
            "/v1/health/state/",
            "/v1/config/",
            "/v1/praetor/health");

    private PastReads() {}

    private static boolean isRequested(Request request) {
        return request.parameters().has("at")
                && request.method().equals("GET")
                && PATHS.stream().anyMatch(request.path()::startsWith);
    }

    /**
     * Returns the point that a request reads at, or null for the latest state.
     *
     * @throws HttpError 400 if the point is malformed or the request is blocking or cached
     */
    static @Nullable String point(Request request) {
        if (!isRequested(request)) {
            return null;
        }
        Parameters parameters = request.parameters();
        for (String conflicting : List.of("index", "cached")) {
            if (parameters.has(conflicting)) {
                throw new HttpError(400, "Cannot specify ?at with ?" + conflicting + ": a past state never changes");
            }
        }
        try {
            Point.parse("at", parameters.text("at"));
        } catch (HistoryException malformed) {
            throw new HttpError(malformed.status(), malformed.reason());
        }
        return parameters.text("at");
    }

    /** Fails a past read that the servers answered from the latest state, because they do not know the parameter. */
    static Reply<Response> verified(Request request, Reply<Response> reply) {
        if (!isRequested(request)) {
            return reply;
        }
        return reply.map(response -> {
            boolean answered = response.status() == 200 || response.status() == 404;
            if (answered
                    && response.stream() == null
                    && response.headers().stream()
                            .noneMatch(header -> header.name().equals(HEADER))) {
                throw new HttpError(
                        501,
                        "The servers of this datacenter do not support ?at; it requires Praetor servers with the"
                                + " feature history");
            }
            return response;
        });
    }
}

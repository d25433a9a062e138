package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import java.time.Duration;

/**
 * Enforces {@code ?max_stale} and {@code discovery_max_stale} (http-api.md section 1.2). If the server that responded
 * has not heard from a leader within the bound, the request is handled again in the default consistency mode. It then
 * goes to the leader, and fails if there is none.
 *
 * <p>The response headers decide, because they select the reads that Consul bounds: those of the endpoints that report
 * their effective consistency, unless the result came from the agent cache or from a stream, whose last contact is
 * always 0. A router could not do this, because the handler must also report the new mode, for some endpoints in the
 * body.
 */
final class StaleBound {

    private StaleBound() {}

    /** Calls the request's handler, and calls it again for the leader's result if the first is too old. */
    static Reply<Response> handle(HttpRequest request, HttpSettings settings) {
        Handler handler = request.route().handler();
        Reply<Response> reply = handler.handle(request);
        if (!request.parameters().has("max_stale")
                && !settings.discoveryMaxStale().isPositive()) {
            return reply;
        }
        return reply.then(response ->
                isTooOld(request, response, settings) ? handler.handle(request.forLeader()) : Reply.of(response));
    }

    private static boolean isTooOld(Request request, Response response, HttpSettings settings) {
        Duration age = QueryMetaHeaders.staleness(response);
        if (age.isZero() || CachedReads.isCached(response)) {
            return false;
        }
        Duration bound = CommonParameters.maxStale(request, settings);
        return bound.isPositive() && age.compareTo(bound) > 0;
    }
}

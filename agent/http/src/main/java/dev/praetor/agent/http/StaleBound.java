package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Enforces {@code ?max_stale} and {@code discovery_max_stale} (http-api.md section 1.2). If the server that responded
 * has not heard from a leader within the bound, the request is handled again in the default consistency mode. It then
 * goes to the leader, and fails if there is none.
 *
 * <p>The response's last contact decides. A "not found" without one may be of any age, so it is repeated too. Results from
 * the agent cache have their own limits. A router could not do this, because the handler must also report the new mode,
 * for some endpoints in the body.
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
        Supplier<Reply<Response>> fromLeader = () -> handler.handle(request.forLeader());
        return reply.<Supplier<Reply<Response>>>map(
                        response -> isTooOld(request, response, settings) ? fromLeader : () -> Reply.of(response))
                .otherwise(cause -> isTooOld(request, StatusMapping.response(cause), settings)
                        ? Reply.of(fromLeader)
                        : Reply.failed(cause))
                .then(Supplier::get);
    }

    private static boolean isTooOld(Request request, Response response, HttpSettings settings) {
        Duration age = QueryMetaHeaders.lastContact(response);
        boolean isMissing =
                age == null && request.method().equals("GET") && (response.status() == 403 || response.status() == 404);
        if ((!isMissing && (age == null || age.isZero()))
                || response.stream() != null
                || CachedReads.isCached(response)) {
            return false;
        }
        Duration bound = CommonParameters.maxStale(request, settings);
        return bound.isPositive() && (age == null || age.compareTo(bound) > 0);
    }
}

package dev.praetor.agent.http;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.cache.Cached;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.RpcResponse;
import java.util.List;
import java.util.function.Function;

/** Serves reads from the agent cache if the request has {@code ?cached}. */
public final class CachedReads {
    private static final Response.Header HIT = new Response.Header("X-Cache", "HIT");
    private static final Response.Header MISS = new Response.Header("X-Cache", "MISS");

    private CachedReads() {}

    /** Queries the cache or a server. Responses that go through the cache get an {@code X-Cache} header. */
    public static <Q, R> Reply<Response> serve(
            Api api,
            CacheRequest<Q, R> request,
            QueryOptions options,
            Caller caller,
            Function<RpcResponse<R>, Response> response) {
        if (!options.useCache()) {
            return api.router()
                    .call(request.method(), request.request().apply(options), caller)
                    .map(response);
        }
        return api.cache()
                .read(request, options)
                .map(cached -> response.apply(api.translate(
                                request.method(), request.request().apply(options), cached.response()))
                        .with(headers(cached)));
    }

    /** Whether a response went through the cache. */
    static boolean isCached(Response response) {
        return response.headers().contains(HIT) || response.headers().contains(MISS);
    }

    private static List<Response.Header> headers(Cached<?> cached) {
        return cached.hit()
                ? List.of(HIT, new Response.Header("Age", Long.toString(cached.ageSeconds())))
                : List.of(MISS);
    }
}

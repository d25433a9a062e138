package dev.praetor.agent.http;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the query metadata headers (http-api.md section 1.3, set M). */
public final class QueryMetaHeaders {
    private static final Response.Header BACKEND = new Response.Header("X-Consul-Query-Backend", "blocking-query");
    private static final Response.Header STREAMING = new Response.Header("X-Consul-Query-Backend", "streaming");
    private static final Response.Header LEADER_KNOWN = new Response.Header("X-Consul-Knownleader", "true");
    private static final Response.Header LEADER_UNKNOWN = new Response.Header("X-Consul-Knownleader", "false");
    private static final Response.Header NO_CONTACT = new Response.Header("X-Consul-Lastcontact", "0");
    private static final Response.Header FILTERED = new Response.Header("X-Consul-Results-Filtered-By-Acls", "true");
    private static final Response.Header PROTECTED = new Response.Header("X-Praetor-Protected", "true");
    private static final Response.Header DEFAULT = new Response.Header("X-Consul-Effective-Consistency", "leader");
    private static final Response.Header STALE = new Response.Header("X-Consul-Effective-Consistency", "stale");
    private static final Response.Header CONSISTENT =
            new Response.Header("X-Consul-Effective-Consistency", "consistent");
    private static final List<Response.Header> FAILED =
            List.of(new Response.Header("X-Consul-Index", "1"), LEADER_UNKNOWN, NO_CONTACT, BACKEND);

    private QueryMetaHeaders() {}

    /** Returns the metadata headers. */
    public static List<Response.Header> headers(QueryMeta meta) {
        List<Response.Header> headers = new ArrayList<>(6);
        headers.add(index(meta));
        headers.addAll(contact(meta));
        headers.add(BACKEND);
        if (meta.resultsFilteredByAcls()) {
            headers.add(FILTERED);
        }
        if (meta.isProtected() != null) {
            headers.add(PROTECTED);
        }
        if (meta.past() != null) {
            headers.add(new Response.Header(PastReads.HEADER, Long.toUnsignedString(meta.index())));
        }
        return headers;
    }

    /** Returns the metadata headers plus the effective consistency mode. */
    public static List<Response.Header> headers(QueryMeta meta, QueryOptions options) {
        List<Response.Header> headers = headers(meta);
        headers.add(consistency(options));
        return headers;
    }

    /**
     * Returns a 404 for reads where Consul writes the status before the metadata headers. Those headers then reach the
     * client only if it accepts gzip, which delays the status line.
     */
    public static Response missing(Request request, QueryMeta meta) {
        Response response = new Response(404, null, List.of(), new byte[0]);
        return Gzip.isAccepted(request.header("Accept-Encoding")) ? response.with(headers(meta)) : response;
    }

    private static Response.Header consistency(QueryOptions options) {
        if (options.requireConsistent()) {
            return CONSISTENT;
        }
        return options.allowStale() ? STALE : DEFAULT;
    }

    /**
     * Returns the metadata headers for a result from a streaming view, which reports neither the leader nor ACL
     * filtering (semantics.md 1.12).
     */
    public static List<Response.Header> streaming(QueryMeta meta, QueryOptions options) {
        return meta.isProtected() == null
                ? List.of(index(meta), LEADER_UNKNOWN, NO_CONTACT, STREAMING, consistency(options))
                : List.of(index(meta), LEADER_UNKNOWN, NO_CONTACT, STREAMING, consistency(options), PROTECTED);
    }

    /**
     * Adds the ACL filter header to a locally served response, unless the request had no token.
     *
     * @param hidden whether ACLs filtered out any results
     */
    public static Response filtered(Response response, Permissions permissions, boolean hidden) {
        return hidden && permissions.hasToken() ? response.with(List.of(FILTERED)) : response;
    }

    private static Response.Header index(QueryMeta meta) {
        return new Response.Header("X-Consul-Index", meta.index() == 0 ? "1" : Long.toUnsignedString(meta.index()));
    }

    /** Returns only the known-leader and last-contact headers. */
    public static List<Response.Header> contact(QueryMeta meta) {
        Response.Header leader = meta.knownLeader() ? LEADER_KNOWN : LEADER_UNKNOWN;
        if (meta.lastContact().isZero()) {
            return List.of(leader, NO_CONTACT);
        }
        return List.of(
                leader,
                new Response.Header(
                        "X-Consul-Lastcontact", Long.toString(meta.lastContact().toMillis())));
    }

    /** Returns the last contact of a response, which is zero for the leader's, or null if it has none. */
    static @Nullable Duration lastContact(Response response) {
        for (Response.Header header : response.headers()) {
            if (header.name().equals(NO_CONTACT.name())) {
                return Duration.ofMillis(Long.parseLong(header.value()));
            }
        }
        return null;
    }

    /** Converts a failed RPC to an error response with the metadata headers of an empty result. */
    public static Reply<Response> onFailure(Reply<Response> reply) {
        return new FailedWithMeta(reply);
    }

    private record FailedWithMeta(Reply<Response> reply) implements Reply<Response> {
        @Override
        public void whenDone(Consumer<Outcome<Response>> consumer) {
            reply.whenDone(outcome -> consumer.accept(withMeta(outcome)));
        }

        private static Outcome<Response> withMeta(Outcome<Response> outcome) {
            if (outcome instanceof Outcome.Failure<Response>(RpcException cause)) {
                return new Outcome.Success<>(StatusMapping.response(cause).with(FAILED));
            }
            return outcome;
        }

        @Override
        public void cancel() {
            reply.cancel();
        }
    }
}

package dev.praetor.agent.http.handler.session;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionCodec;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.SessionRules;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** {@code PUT /v1/session/create}: creates a session and returns its ID (http-api.md row 87). */
record SessionCreate(Api api) implements Handler {
    private static final Duration DEFAULT_LOCK_DELAY = Duration.ofSeconds(15);
    private static final List<String> SERF_HEALTH = List.of("serfHealth");

    /** A session's fields in lowercase, and those that clients add to every body. */
    private static final Set<String> FIELDS = Set.of(
            "id",
            "name",
            "node",
            "lockdelay",
            "behavior",
            "ttl",
            "nodechecks",
            "servicechecks",
            "checks",
            "createindex",
            "modifyindex",
            "datacenter",
            "namespace",
            "partition");

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        SessionRequest call = new SessionRequest(
                common.datacenter(request),
                "create",
                SessionRules.normalizeChecks(read(request)),
                new WriteRequest(common.token(request)));
        return api.call(SessionMethods.APPLY, call, request).map(response -> Response.id(response.value()));
    }

    private Session read(Request request) {
        Session defaults = defaults();
        if (request.body().length == 0) {
            return defaults;
        }
        Session decoded = JsonBody.lenient(request, SessionCodec.INSTANCE, defaults);
        rejectUnknownFields(request);
        return SessionBuilder.from(decoded)
                .id("")
                .raftIndex(defaults.raftIndex())
                .build();
    }

    /**
     * With a misspelled TTL or check, a session would hold its locks for good. Such a field has text or a list, or a name
     * like {@code lock_delay}. Other unknown fields are ignored, as in Consul.
     */
    private static void rejectUnknownFields(Request request) {
        if (JsonBody.strict(request, Codecs.ANY, JsonBody.DECODE_FAILED) instanceof Map<?, ?> fields) {
            fields.forEach((key, value) -> {
                String name = String.valueOf(key);
                String lower = name.toLowerCase(Locale.ROOT);
                boolean isMeant = (value instanceof String text && !text.isEmpty())
                        || value instanceof List
                        || (value != null && FIELDS.contains(lower.replaceAll("[-_ ]", "")));
                if (isMeant && !FIELDS.contains(lower)) {
                    throw new HttpError(
                            400,
                            JsonBody.DECODE_FAILED + "unknown field " + GoQuote.quote(name)
                                    + "; a session has Name, Node, TTL, LockDelay, Behavior, NodeChecks and"
                                    + " ServiceChecks");
                }
            });
        }
    }

    /**
     * The defaults for omitted fields (semantics.md 3.1): the release behavior, tied to the health of the agent's node.
     */
    private Session defaults() {
        return new SessionBuilder()
                .node(api.nodeName())
                .lockDelay(DEFAULT_LOCK_DELAY)
                .behavior("release")
                .nodeChecks(SERF_HEALTH)
                .checks(SERF_HEALTH)
                .build();
    }
}

package dev.praetor.agent.http.handler.leaf;

import dev.praetor.agent.cache.CacheRequest;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CachedReads;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.connect.SpiffeId;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionDefault;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code POST /v1/agent/connect/authorize}: decides on a connection from cached intentions (semantics.md 12.7). */
final class Authorize implements LocalHandler {

    private final Api api;
    private final CommonParameters common;
    private final Supplier<IntentionDefault> byDefault;

    Authorize(Api api, Supplier<IntentionDefault> byDefault) {
        this.api = api;
        this.common = api.parameters();
        this.byDefault = byDefault;
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        common.rejectEnterprise(request);
        AuthorizeBody body = JsonBody.lenient(request, AuthorizeBodyCodec.INSTANCE, AuthorizeBodyCodec.ZERO);
        if (body.target().isEmpty()) {
            throw new HttpError(400, "Target service must be specified");
        }
        SpiffeId.Service client = client(body.clientCertUri());
        QueryOptions options = new QueryOptionsBuilder()
                .token(common.token(request))
                .useCache(api.settings().useCache())
                .build();
        return permissions -> {
            permissions.require(Resource.SERVICE, Access.WRITE, body.target());
            return CachedReads.serve(
                    api,
                    intentionsTo(body.target()),
                    options,
                    common.caller(request),
                    response -> Response.json(
                            JsonWriter.encode(decide(response.value(), client), AuthorizeDecisionCodec.INSTANCE)));
        };
    }

    private static SpiffeId.Service client(String uri) {
        SpiffeId id;
        try {
            id = SpiffeId.parse(uri);
        } catch (IllegalArgumentException e) {
            throw new HttpError(400, "ClientCertURI not a valid Connect identifier");
        }
        if (id instanceof SpiffeId.Service service) {
            return service;
        }
        throw new HttpError(400, "ClientCertURI not a valid Service identifier");
    }

    private CacheRequest<IntentionQueryRequest, IndexedIntentionMatches> intentionsTo(String target) {
        IntentionQueryMatch match = new IntentionQueryMatch(
                IntentionQueryMatch.DESTINATION,
                List.of(new IntentionMatchEntry("", Intention.DEFAULT_NAMESPACE, target)),
                false);
        String datacenter = api.datacenter();
        return CacheRequest.refreshed(
                IntentionMethods.MATCH,
                with -> new IntentionQueryRequest(datacenter, "", match, null, null, with),
                matches -> matches.meta().index(),
                "");
    }

    private AuthorizeDecision decide(IndexedIntentionMatches result, SpiffeId.Service client) {
        List<@Nullable List<Intention>> matches = result.matches();
        if (matches == null || matches.size() != 1) {
            throw new HttpError(500, "Internal error loading matches");
        }
        for (Intention intention : Objects.requireNonNullElse(matches.getFirst(), List.<Intention>of())) {
            if (intention.sourcePeer().isEmpty()
                    && Intentions.matches(intention.sourceNamespace(), client.namespace())
                    && Intentions.matches(intention.sourceName(), client.service())) {
                return decide(intention);
            }
        }
        IntentionDefault policy = byDefault.get();
        return new AuthorizeDecision(policy.allow(), policy.reason());
    }

    /** An L7 intention or a JWT requirement denies, because this endpoint sees no HTTP request. */
    private static AuthorizeDecision decide(Intention intention) {
        int rules =
                intention.permissions() == null ? 0 : intention.permissions().size();
        String reason = "Matched " + (rules == 0 ? "L4" : "L7") + " intention: "
                + intention.sourceNamespace() + "/" + intention.sourceName() + " => "
                + intention.destinationNamespace() + "/" + intention.destinationName() + " ("
                + (intention.id().isEmpty() ? "" : "ID: " + intention.id() + ", ")
                + "Precedence: " + intention.precedence() + ", "
                + (rules == 0 ? "Action: " + intention.action().toUpperCase(Locale.ROOT) : "Permissions: " + rules)
                + ")";
        boolean admitted = Intentions.admitsConnection(intention.action(), intention.permissions(), intention.jwt());
        boolean needsJwt = !admitted && intention.action().equals(Intention.ALLOW);
        return new AuthorizeDecision(admitted, needsJwt ? reason + ", which requires a JWT" : reason);
    }
}

package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.RegistrationToken;
import dev.praetor.agent.local.Requesters;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Outage;
import dev.praetor.protocol.Nothing;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the token for each step, and writes the step to the catalog and to the agent's view of it. Thread-safe.
 *
 * <ul>
 *   <li>A definition is written with the token that registered it.
 *   <li>Removals and health reports use the agent token. Not every agent has a valid one, so the token of the service
 *       comes next. The agent only deregisters what the view has: the catalog ignores the case of IDs, so registering and
 *       deregistering {@code DB-1} would otherwise remove someone else's {@code db-1}.
 *   <li>A deregistration or status change that an API caller requested is first tried with that caller's token, so that
 *       history names it.
 * </ul>
 */
record CatalogWriter(CatalogCalls catalog, AgentTokens tokens, LocalState state) {

    Reply<Nothing> write(SyncStep step, RemoteView stored) {
        Requester requester = requesterOf(step, stored);
        return send(step, requester, stored)
                .map(done -> {
                    stored.apply(step);
                    if (requester != null) {
                        state.requesters().written(SyncPlan.affectedBy(List.of(step)), requester);
                    }
                    return done;
                })
                .otherwise(cause -> {
                    if (Outage.caused(cause)) {
                        stored.doubt(step);
                    }
                    return Reply.failed(cause);
                });
    }

    private Reply<Nothing> send(SyncStep step, @Nullable Requester requester, RemoteView stored) {
        return switch (step) {
            case SyncStep.PushNode() -> catalog.registerNode();
            case SyncStep.PushService push ->
                tokenOf(push.service())
                        .call(token -> catalog.register(push, token, requester == null ? "" : requester.address()));
            case SyncStep.PushCheck(LocalCheck check) ->
                firstAs(
                        requester,
                        caller -> catalog.register(check.check(), caller.token(), caller.address()),
                        () -> tokenOf(check).call(token -> catalog.register(check.check(), token, "")));
            case SyncStep.DropService(String id) ->
                firstAs(
                        requester,
                        caller -> catalog.deregister(id, "", caller.token(), caller.address()),
                        () -> catalog.deregister(id, "", tokens.ofAgent(), ""));
            case SyncStep.DropCheck(String id) ->
                firstAs(
                                requester,
                                caller -> catalog.deregister("", id, caller.token(), caller.address()),
                                () -> dropCheck(id, stored))
                        .otherwise(cause -> ErrorCode.of(cause) == ErrorCode.CHECK_ALREADY_REMOVED
                                ? Reply.of(Nothing.INSTANCE)
                                : Reply.failed(cause));
            case SyncStep.ReportHealth report ->
                asOwner(report.service(), token -> catalog.report(report, token))
                        .map(needsStandIn -> {
                            stored.reported(report, needsStandIn);
                            return Nothing.INSTANCE;
                        });
        };
    }

    /** A suspicion was added with the token of the check that it marks, which may be the only valid one. */
    private Reply<Nothing> dropCheck(String id, RemoteView stored) {
        HealthCheck row = stored.check(id);
        Function<String, Reply<Nothing>> drop = token -> catalog.deregister("", id, token, "");
        LocalCheck suspect = row != null && row.isSuspicion()
                ? state.saved().check(id.substring(HealthCheck.SUSPICION.length()))
                : null;
        Reply<Nothing> dropped = asOwner(row == null ? null : state.saved().service(row.serviceId()), drop);
        return suspect == null
                ? dropped
                : ifDenied(dropped, () -> tokenOf(suspect).call(drop));
    }

    private <T> Reply<T> asOwner(@Nullable LocalService service, Function<String, Reply<T>> call) {
        String agentToken = tokens.ofAgent();
        Reply<T> first = call.apply(agentToken);
        return service == null || tokenOf(service).current().equals(agentToken)
                ? first
                : ifDenied(first, () -> tokenOf(service).call(call));
    }

    private static Reply<Nothing> firstAs(
            @Nullable Requester requester, Function<Requester, Reply<Nothing>> call, Supplier<Reply<Nothing>> usual) {
        return requester == null ? usual.get() : ifDenied(call.apply(requester), usual);
    }

    private static <T> Reply<T> ifDenied(Reply<T> first, Supplier<Reply<T>> second) {
        return first.otherwise(cause -> ErrorCode.of(cause).isDenial() ? second.get() : Reply.failed(cause));
    }

    private RegistrationToken tokenOf(LocalService service) {
        return RegistrationToken.of(service.token(), service.origin(), tokens);
    }

    private RegistrationToken tokenOf(LocalCheck check) {
        return RegistrationToken.of(check.token(), check.origin(), tokens);
    }

    private @Nullable Requester requesterOf(SyncStep step, RemoteView stored) {
        Requesters requesters = state.requesters();
        return switch (step) {
            case SyncStep.PushNode _, SyncStep.ReportHealth _ -> null;
            case SyncStep.PushService push ->
                requesters.ofService(push.service().id());
            case SyncStep.DropService(String id) -> requesters.ofService(id);
            case SyncStep.DropCheck(String id) -> requesters.ofCheck(id);
            case SyncStep.PushCheck(LocalCheck check) -> {
                Requester requester = requesters.ofCheck(check.id());
                // A caller that only reports a status must not lend its token to someone else's definition.
                yield requester != null
                                && (requester.token().equals(tokenOf(check).current())
                                        || CatalogComparison.differInStatusOnly(
                                                check.check(), stored.check(check.id())))
                        ? requester
                        : null;
            }
        };
    }
}

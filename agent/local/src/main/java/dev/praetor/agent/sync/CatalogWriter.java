package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Requesters;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.Outage;
import dev.praetor.protocol.Nothing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes sync steps to the catalog and to the agent's view of it. Thread-safe.
 *
 * <ul>
 *   <li>If a check is rejected, its status is written to the stored definition instead. A full store accepts that. After a
 *       denial this takes another token, because the one that registered the check may have been deleted or narrowed.
 *   <li>If the catalog still does not show that the check fails, the agent deregisters the instance, for which
 *       {@code node:write} is enough.
 *   <li>A deregistration or status change that an API caller requested is first tried with that caller's token, so that
 *       history names it.
 *   <li>Other deregistrations use the agent token, so the agent only deregisters what it has seen in the catalog or
 *       written there. The catalog ignores the case of IDs: otherwise, registering and deregistering {@code DB-1} would
 *       remove someone else's {@code db-1}.
 * </ul>
 */
record CatalogWriter(CatalogCalls catalog, SyncJournal journal, LocalState state) {

    /**
     * Fails with the rejection even if the status was written in another way, or with an outage that prevented that.
     *
     * @param repeated whether the entry's previous write was rejected too
     */
    Reply<Nothing> write(SyncStep step, RemoteView stored, boolean repeated) {
        return sendForRequester(step, stored)
                .otherwise(cause -> step instanceof SyncStep.PushCheck(LocalCheck check) && !Outage.caused(cause)
                        ? onRejected(check, stored, repeated, cause)
                        : Reply.failed(cause));
    }

    private Reply<Nothing> onRejected(LocalCheck check, RemoteView stored, boolean repeated, Throwable cause) {
        Reply<Boolean> written = Reply.of(false);
        for (Supplier<Reply<Nothing>> fallback : fallbacks(check, stored, AclDenial.of(cause) != null)) {
            written = written.then(done -> done
                    ? Reply.of(true)
                    : fallback.get()
                            .map(_ -> true)
                            .otherwise(next -> Outage.caused(next) ? Reply.failed(next) : Reply.of(false)));
        }
        // An unknown error may be a passing one, which must not cost the instance its other checks and their sessions.
        boolean lasting = repeated || ErrorCode.of(cause) != ErrorCode.OTHER;
        return written.then(done -> {
            if (done && check.isMaintenance()) {
                return Reply.of(Nothing.INSTANCE);
            }
            return !done && lasting && hidesFailure(check, stored)
                    ? withdraw(check, stored).then(_ -> Reply.failed(cause))
                    : Reply.failed(cause);
        });
    }

    /** Returns the other ways to get a rejected check's status into the catalog, best first. */
    private List<Supplier<Reply<Nothing>>> fallbacks(LocalCheck check, RemoteView stored, boolean denied) {
        LocalCheck update = statusUpdate(check, stored);
        if (!denied) {
            return update == null || differsOnlyInResult(check, stored)
                    ? List.of()
                    : List.of(() -> send(new SyncStep.PushCheck(update), stored));
        }
        List<Supplier<Reply<Nothing>>> fallbacks = new ArrayList<>();
        LocalService service = state.saved().service(check.check().serviceId());
        if (update != null) {
            fallbacks.add(() -> sendWithAgentToken(update, stored).map(done -> {
                journal.syncedWithAgentToken(check.id());
                return done;
            }));
        } else if (service == null && check.isMaintenance()) {
            // Maintenance mode often outlasts the token of the operator who enabled it.
            fallbacks.add(() -> sendWithAgentToken(check, stored));
        }
        LocalCheck borrower = update == null && SyncPlan.mayUseServiceToken(check, stored) ? check : update;
        if (borrower != null && service != null && !SyncPlan.hasSameToken(check, service)) {
            LocalCheck lent = new LocalCheck(borrower.check(), check.type(), service.token(), service.origin(), null);
            fallbacks.add(() -> send(new SyncStep.PushCheck(lent), stored));
        }
        return fallbacks;
    }

    private Reply<Nothing> sendWithAgentToken(LocalCheck check, RemoteView stored) {
        return catalog.writeWithAgentToken(check.check()).map(_ -> record(new SyncStep.PushCheck(check), stored));
    }

    private Reply<Nothing> send(SyncStep step, RemoteView stored) {
        return catalog.write(step, null).map(_ -> record(step, stored));
    }

    private Reply<Nothing> sendForRequester(SyncStep step, RemoteView stored) {
        Requester requester = requesterOf(step, stored);
        if (requester == null) {
            return send(step, stored);
        }
        return catalog.write(step, requester)
                .map(_ -> record(step, stored))
                .otherwise(cause -> AclDenial.of(cause) == null || step instanceof SyncStep.PushService
                        ? Reply.failed(cause)
                        : send(step, stored))
                .map(done -> {
                    state.requesters().written(SyncPlan.affectedBy(List.of(step)), requester);
                    return done;
                });
    }

    private @Nullable Requester requesterOf(SyncStep step, RemoteView stored) {
        Requesters requesters = state.requesters();
        return switch (step) {
            case SyncStep.PushNode() -> null;
            case SyncStep.PushService push ->
                requesters.ofService(push.service().id());
            case SyncStep.DropService(String id) -> requesters.ofService(id);
            case SyncStep.DropCheck(String id) -> requesters.ofCheck(id);
            case SyncStep.PushCheck(LocalCheck check) -> {
                Requester requester = requesters.ofCheck(check.id());
                // A caller that only reports a status must not lend its token to someone else's definition.
                yield requester != null
                                && (requester
                                                .token()
                                                .equals(catalog.tokenOf(check).current())
                                        || differsOnlyInResult(check, stored))
                        ? requester
                        : null;
            }
        };
    }

    private static boolean differsOnlyInResult(LocalCheck check, RemoteView stored) {
        LocalCheck update = statusUpdate(check, stored);
        return update != null && CatalogComparison.ownFieldsExceptOutput(check.check(), update.check());
    }

    private static Nothing record(SyncStep step, RemoteView stored) {
        stored.apply(step);
        return Nothing.INSTANCE;
    }

    /**
     * Returns the catalog's check definition with the local result, or {@code null} unless the catalog has this check
     * with a different status.
     */
    private static @Nullable LocalCheck statusUpdate(LocalCheck local, RemoteView stored) {
        HealthCheck current = local.check();
        HealthCheck existing = stored.check(local.id());
        if (existing == null
                || !existing.serviceId().equals(current.serviceId())
                || !storedServiceName(existing, stored).equals(current.serviceName())
                || existing.status().equals(current.status())) {
            return null;
        }
        return new LocalCheck(existing, local.type(), local.token(), local.origin(), null)
                .with(current.status(), current.output(), null);
    }

    /** The catalog's check keeps the former name of a renamed service until the check is written again. */
    private static String storedServiceName(HealthCheck check, RemoteView stored) {
        NodeService service = stored.service(check.serviceId());
        return service == null ? check.serviceName() : service.service();
    }

    /** A check that the catalog lacks is critical from the start, which says nothing until it has a result. */
    private static boolean hidesFailure(LocalCheck local, RemoteView stored) {
        HealthCheck check = local.check();
        if (!check.isCritical() || !stored.hasOwnService(check.serviceId())) {
            return false;
        }
        HealthCheck existing = stored.check(local.id());
        return existing != null && existing.serviceId().equals(check.serviceId())
                ? !existing.isCritical()
                : local.isMaintenance() || local.criticalSinceNanos() != null;
    }

    /** If this is rejected too, the check's next retry repeats it. */
    private Reply<Nothing> withdraw(LocalCheck check, RemoteView stored) {
        String serviceId = check.check().serviceId();
        return send(new SyncStep.DropService(serviceId), stored).map(done -> {
            journal.withdrew(serviceId, check.id());
            return done;
        });
    }
}

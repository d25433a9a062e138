package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Requesters;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Nothing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes sync steps to the catalog, and keeps the catalog accurate when ACLs deny a write. Thread-safe.
 *
 * <ul>
 *   <li>The token that registered a check may be deleted or narrowed later. A status change of such a check is then
 *       written with the agent token. If that is denied too and the check is critical, the agent deregisters the
 *       instance, for which {@code node:write} is enough.
 *   <li>Maintenance mode often outlasts the token of the operator who enabled it. It is then written with the service's
 *       token, or with the agent token for the node.
 *   <li>A deregistration or status change that an API caller requested is first tried with that caller's token, so that
 *       history names it.
 *   <li>Other deregistrations use the agent token, so the agent only deregisters what it has seen in the catalog or
 *       written there. The catalog ignores the case of IDs: otherwise, registering and deregistering {@code DB-1} would
 *       remove someone else's {@code db-1}.
 * </ul>
 */
final class CatalogWriter {

    private final CatalogCalls catalog;
    private final SyncJournal journal;
    private final LocalState state;
    private final Requesters requesters;

    /**
     * The actual catalog contents. The view that {@link AntiEntropy} plans with also counts denied writes, so that they
     * are not repeated.
     */
    @GuardedBy("this")
    private RemoteView stored = new RemoteView(false, null, null);

    /** The tokens that were denied since the catalog was last read, by check ID. */
    @GuardedBy("this")
    private final Map<String, String> deniedTokens = new HashMap<>();

    /** The same by service ID. */
    @GuardedBy("this")
    private final Map<String, String> deniedServiceTokens = new HashMap<>();

    CatalogWriter(CatalogCalls catalog, SyncJournal journal, LocalState state) {
        this.catalog = catalog;
        this.journal = journal;
        this.state = state;
        this.requesters = state.requesters();
    }

    /** Starts over from entries that were just read. */
    synchronized void reset(RemoteView read) {
        stored = read.copy();
        deniedTokens.clear();
        deniedServiceTokens.clear();
    }

    /**
     * Whether one of these entries was denied and has another token now. The servers may then accept what they denied
     * before.
     */
    synchronized boolean hasNewToken(LocalSnapshot local, LocalChange change) {
        for (String id : change.services()) {
            String denied = deniedServiceTokens.get(id);
            LocalService service = local.service(id);
            if (denied != null && service != null && !service.token().equals(denied)) {
                return true;
            }
        }
        for (String id : change.checks()) {
            String denied = deniedTokens.get(id);
            LocalCheck check = local.check(id);
            if (denied != null && check != null && !check.token().equals(denied)) {
                return true;
            }
        }
        return false;
    }

    /** Fails with the ACL error if the step was denied, or with the error of a fallback that should be retried. */
    Reply<Nothing> write(SyncStep step) {
        if (removesNothing(step)) {
            return Reply.of(Nothing.INSTANCE);
        }
        return sendForRequester(step).otherwise(cause -> {
            if (ErrorCode.of(cause) == ErrorCode.STORE_FULL) {
                return sendOnlyStatuses(checksOf(step)).then(done -> Reply.failed(cause));
            }
            if (AclDenial.of(cause) == null) {
                return Reply.failed(cause);
            }
            recordDenial(step);
            return step instanceof SyncStep.PushCheck(LocalCheck check) && check.isMaintenance()
                    ? sendMaintenance(check, cause)
                    : reportStatuses(checksOf(step)).then(done -> Reply.failed(cause));
        });
    }

    private synchronized void recordDenial(SyncStep step) {
        if (step instanceof SyncStep.PushService(LocalService service, var _)) {
            deniedServiceTokens.put(service.id(), service.token());
        }
        checksOf(step).forEach(check -> deniedTokens.put(check.id(), check.token()));
    }

    private Reply<Nothing> sendMaintenance(LocalCheck check, Throwable denial) {
        if (check.check().serviceId().isEmpty()) {
            return catalog.writeWithAgentToken(check.check()).map(done -> record(new SyncStep.PushCheck(check)));
        }
        LocalService service = state.saved().service(check.check().serviceId());
        return service == null
                ? Reply.failed(denial)
                : send(new SyncStep.PushCheck(
                        new LocalCheck(check.check(), check.type(), service.token(), service.origin(), null)));
    }

    /** A full store rejects a larger definition, but accepts a new result for the stored one. */
    private Reply<Nothing> sendOnlyStatuses(List<LocalCheck> checks) {
        Reply<Nothing> all = Reply.of(Nothing.INSTANCE);
        for (LocalCheck check : checks) {
            LocalCheck update = statusUpdate(check);
            if (update != null) {
                all = all.then(done -> send(new SyncStep.PushCheck(update)));
            }
        }
        return all;
    }

    private synchronized boolean removesNothing(SyncStep step) {
        return (step instanceof SyncStep.DropService(String service) && stored.service(service) == null)
                || (step instanceof SyncStep.DropCheck(String check) && stored.check(check) == null);
    }

    private Reply<Nothing> send(SyncStep step) {
        return catalog.write(step, null).map(done -> record(step));
    }

    private Reply<Nothing> sendForRequester(SyncStep step) {
        Requester requester = requesterOf(step);
        if (requester == null) {
            return send(step);
        }
        return catalog.write(step, requester)
                .map(done -> record(step))
                .otherwise(cause -> AclDenial.of(cause) == null || step instanceof SyncStep.PushService
                        ? Reply.failed(cause)
                        : send(step))
                .map(done -> {
                    requesters.written(SyncPlan.affectedBy(List.of(step)), requester);
                    return done;
                });
    }

    private @Nullable Requester requesterOf(SyncStep step) {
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
                                        || differsOnlyInResult(check))
                        ? requester
                        : null;
            }
        };
    }

    private boolean differsOnlyInResult(LocalCheck check) {
        LocalCheck update = statusUpdate(check);
        return update != null && CatalogComparison.ownFieldsExceptOutput(check.check(), update.check());
    }

    private synchronized Nothing record(SyncStep step) {
        stored.apply(step);
        return Nothing.INSTANCE;
    }

    private static List<LocalCheck> checksOf(SyncStep step) {
        if (step instanceof SyncStep.PushService push) {
            return push.checks();
        }
        return step instanceof SyncStep.PushCheck(LocalCheck check) ? List.of(check) : List.of();
    }

    private Reply<Nothing> reportStatuses(List<LocalCheck> checks) {
        Reply<Nothing> all = Reply.of(Nothing.INSTANCE);
        for (LocalCheck check : checks) {
            all = all.then(done -> reportStatus(check));
        }
        return all;
    }

    private Reply<Nothing> reportStatus(LocalCheck local) {
        LocalCheck update = statusUpdate(local);
        if (update == null) {
            return Reply.of(Nothing.INSTANCE);
        }
        return catalog.writeWithAgentToken(update.check())
                .map(done -> {
                    journal.syncedWithAgentToken(update.id());
                    return record(new SyncStep.PushCheck(update));
                })
                .otherwise(cause -> AclDenial.of(cause) == null ? Reply.failed(cause) : withdraw(update.check()));
    }

    /**
     * Returns the catalog's check definition with the local result, or {@code null} unless the catalog has this check
     * with a different status.
     */
    private synchronized @Nullable LocalCheck statusUpdate(LocalCheck local) {
        HealthCheck current = local.check();
        HealthCheck existing = stored.check(local.id());
        if (existing == null
                || !existing.serviceId().equals(current.serviceId())
                || !storedServiceName(existing).equals(current.serviceName())
                || existing.status().equals(current.status())) {
            return null;
        }
        return new LocalCheck(existing, local.type(), local.token(), local.origin(), null)
                .with(current.status(), current.output(), null);
    }

    /** The catalog's check keeps the former name of a renamed service until the check is written again. */
    @GuardedBy("this")
    private String storedServiceName(HealthCheck check) {
        NodeService service = stored.service(check.serviceId());
        return service == null ? check.serviceName() : service.service();
    }

    private Reply<Nothing> withdraw(HealthCheck check) {
        if (!check.isCritical() || check.serviceId().isEmpty()) {
            return Reply.of(Nothing.INSTANCE);
        }
        return send(new SyncStep.DropService(check.serviceId())).map(done -> {
            journal.withdrew(check.serviceId(), check.checkId());
            return done;
        });
    }
}

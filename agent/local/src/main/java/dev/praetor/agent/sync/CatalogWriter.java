package dev.praetor.agent.sync;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.local.Requesters;
import dev.praetor.agent.local.Requesters.Requester;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Nothing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes sync steps to the catalog, and keeps the catalog accurate when ACLs deny a write. Thread-safe.
 *
 * <ul>
 *   <li>The token that registered a check may be deleted or narrowed later. A status change of such a check is then
 *       written with the agent token. If that is denied too and the check is critical, the agent deregisters the
 *       instance, for which {@code node:write} is enough.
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

    CatalogWriter(CatalogCalls catalog, SyncJournal journal, Requesters requesters) {
        this.catalog = catalog;
        this.journal = journal;
        this.requesters = requesters;
    }

    /** Starts over from entries that were just read. */
    synchronized void reset(RemoteView read) {
        stored = read.copy();
        deniedTokens.clear();
    }

    /**
     * Whether one of these checks was denied and has another token now. The servers may then accept what they denied
     * before.
     */
    synchronized boolean hasNewToken(LocalSnapshot local, Set<String> checkIds) {
        for (String id : checkIds) {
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
            return AclDenial.of(cause) == null
                    ? Reply.failed(cause)
                    : reportStatuses(checksOf(step)).then(done -> Reply.failed(cause));
        });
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
                yield requester != null && (requester.token().equals(check.token()) || differsOnlyInResult(check))
                        ? requester
                        : null;
            }
        };
    }

    private boolean differsOnlyInResult(LocalCheck check) {
        LocalCheck update = statusUpdate(check);
        return update != null && CatalogComparison.checkExceptOutput(check.check(), update.check(), null);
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
        synchronized (this) {
            checks.forEach(check -> deniedTokens.put(check.id(), check.token()));
        }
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
                || !existing.serviceName().equals(current.serviceName())
                || existing.status().equals(current.status())) {
            return null;
        }
        return new LocalCheck(existing, local.type(), local.token(), local.origin(), null)
                .with(current.status(), current.output(), null);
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

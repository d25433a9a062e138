package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.base.reply.Outcome;
import dev.praetor.protocol.Nothing;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs anti-entropy activity with Consul's messages. Stateless.
 *
 * @param observer notified when servers deny a request
 */
record SyncJournal(String nodeId, AclObserver observer) {

    private static final Logger log = LoggerFactory.getLogger("agent");

    /** After a full sync, logs the entries that are already in sync at debug level. */
    void compared(SyncPlan plan, LocalSnapshot local) {
        if (!log.isDebugEnabled()) {
            return;
        }
        Set<String> pushed = new HashSet<>();
        plan.stages().forEach(stage -> stage.forEach(step -> pushed.add(name(step))));
        if (!pushed.contains("node")) {
            log.debug("Node info in sync");
        }
        for (String id : local.services().keySet()) {
            if (!pushed.contains("service " + id)) {
                log.atDebug().addKeyValue("service", id).log("Service in sync");
            }
        }
        for (String id : local.checks().keySet()) {
            if (!pushed.contains("check " + id)) {
                log.atDebug().addKeyValue("check", id).log("Check in sync");
            }
        }
    }

    private static String name(SyncStep step) {
        return switch (step) {
            case SyncStep.PushNode() -> "node";
            case SyncStep.PushService(LocalService service, var checks) -> "service " + service.id();
            case SyncStep.PushCheck(LocalCheck check) -> "check " + check.id();
            case SyncStep.DropService(String id) -> "service " + id;
            case SyncStep.DropCheck(String id) -> "check " + id;
        };
    }

    /**
     * Logs a write and returns whether it is settled: it succeeded, or ACLs denied it and a retry is pointless
     * (semantics.md 6.5).
     */
    boolean written(SyncStep step, Outcome<Nothing> outcome) {
        return switch (outcome) {
            case Outcome.Success<Nothing> success -> {
                succeeded(step);
                yield true;
            }
            case Outcome.Failure<Nothing>(Throwable cause) -> {
                AclDenial denial = AclDenial.of(cause);
                if (denial == null) {
                    log.atWarn().addKeyValue("error", cause.getMessage()).log("{} failed.", describe(step));
                } else {
                    blocked(step, denial);
                }
                yield denial != null;
            }
        };
    }

    void syncedWithAgentToken(String checkId) {
        log.atWarn()
                .addKeyValue("check", checkId)
                .log("Synced check status with the agent token because the check's own token was denied."
                        + " Register the check again with a valid token");
    }

    void withdrew(String serviceId, String checkId) {
        log.atError()
                .addKeyValue("service", serviceId)
                .addKeyValue("check", checkId)
                .log("Removed a failing service from the catalog because no token may update its check."
                        + " Register the service again with a valid token");
    }

    private static void succeeded(SyncStep step) {
        switch (step) {
            case SyncStep.PushNode() -> log.info("Synced node info");
            case SyncStep.PushService(LocalService service, var checks) ->
                log.atInfo().addKeyValue("service", service.id()).log("Synced service");
            case SyncStep.PushCheck(LocalCheck check) ->
                log.atInfo().addKeyValue("check", check.id()).log("Synced check");
            case SyncStep.DropService(String id) ->
                log.atInfo().addKeyValue("service", id).log("Deregistered service");
            case SyncStep.DropCheck(String id) ->
                log.atInfo().addKeyValue("check", id).log("Deregistered check");
        }
    }

    private void blocked(SyncStep step, AclDenial denial) {
        switch (step) {
            case SyncStep.PushNode() -> blocked("Node info update", "node.registration", "node", nodeId, denial);
            case SyncStep.PushService(LocalService service, var checks) ->
                blocked("Service registration", "service.registration", "service", service.id(), denial);
            case SyncStep.PushCheck(LocalCheck check) ->
                blocked("Check registration", "check.registration", "check", check.id(), denial);
            case SyncStep.DropService(String id) ->
                blocked("Service deregistration", "service.deregistration", "service", id, denial);
            case SyncStep.DropCheck(String id) ->
                blocked("Check deregistration", "check.deregistration", "check", id, denial);
        }
    }

    private void blocked(String action, String metric, String key, String id, AclDenial denial) {
        observer.blocked(metric);
        log.atWarn()
                .addKeyValue(key, id)
                .addKeyValue("accessorID", denial.accessor())
                .log("{} blocked by ACLs", action);
    }

    private static String describe(SyncStep step) {
        return switch (step) {
            case SyncStep.PushNode() -> "Syncing node info";
            case SyncStep.PushService(LocalService service, var checks) -> "Syncing service " + service.id();
            case SyncStep.PushCheck(LocalCheck check) -> "Syncing check " + check.id();
            case SyncStep.DropService(String id) -> "Deregistering service " + id;
            case SyncStep.DropCheck(String id) -> "Deregistering check " + id;
        };
    }
}

package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AclDenial;
import dev.praetor.agent.acl.AclObserver;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.StandIn;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs anti-entropy activity, with Consul's messages where it has them. Stateless.
 *
 * @param observer notified when servers deny a request
 */
record SyncJournal(String nodeId, AclObserver observer) {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Logger syncLog = LoggerFactory.getLogger("agent.anti_entropy");

    static void transition(String message, String reason) {
        syncLog.atDebug().addKeyValue("reason", reason).log(message);
    }

    /** After a full sync, logs the entries that are already in sync at debug level. */
    void compared(SyncPlan plan, LocalSnapshot local) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        Set<Entry> outOfSync = plan.outOfSync();
        if (!outOfSync.contains(Entry.NODE)) {
            LOG.debug("Node info in sync");
        }
        for (String id : local.services().keySet()) {
            if (!outOfSync.contains(Entry.ofService(id))) {
                LOG.atDebug().addKeyValue("service", id).log("Service in sync");
            }
        }
        for (String id : local.checks().keySet()) {
            if (!outOfSync.contains(Entry.ofCheck(id))) {
                LOG.atDebug().addKeyValue("check", id).log("Check in sync");
            }
        }
    }

    void readFailed(Throwable cause) {
        syncLog.atError().addKeyValue("error", cause.getMessage()).log("failed to sync remote state");
    }

    void failed(SyncStep step, Throwable cause) {
        AclDenial denial = AclDenial.of(cause);
        if (step instanceof SyncStep.ReportHealth) {
            // The rejection that caused it has been logged, and Consul's servers know no reports.
            LOG.atDebug().addKeyValue("error", cause.getMessage()).log("{} failed.", describe(step));
        } else if (denial == null) {
            LOG.atWarn().addKeyValue("error", cause.getMessage()).log("{} failed.", describe(step));
        } else {
            blocked(step, denial);
        }
    }

    void succeeded(SyncStep step) {
        switch (step) {
            case SyncStep.PushNode() -> LOG.info("Synced node info");
            case SyncStep.PushService(LocalService service, var checks) ->
                LOG.atInfo().addKeyValue("service", service.id()).log("Synced service");
            case SyncStep.PushCheck(LocalCheck check) ->
                LOG.atInfo().addKeyValue("check", check.id()).log("Synced check");
            case SyncStep.DropService(String id) ->
                LOG.atInfo().addKeyValue("service", id).log("Deregistered service");
            case SyncStep.DropCheck(String id) ->
                LOG.atLevel(StandIn.isId(id) || id.startsWith(HealthCheck.SUSPICION) ? Level.DEBUG : Level.INFO)
                        .addKeyValue("check", id)
                        .log("Deregistered check");
            case SyncStep.ReportHealth report ->
                LOG.atWarn()
                        .addKeyValue("service", report.serviceId())
                        .log("Synced only the health of a rejected registration. Run praetor doctor for the reason");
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
            case SyncStep.ReportHealth _ -> {}
        }
    }

    private void blocked(String action, String metric, String key, String id, AclDenial denial) {
        observer.blocked(metric);
        LOG.atWarn()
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
            case SyncStep.ReportHealth report ->
                "Syncing the health of " + (report.service() == null ? "the node" : "service " + report.serviceId());
        };
    }
}

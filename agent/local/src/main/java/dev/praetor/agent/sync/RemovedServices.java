package dev.praetor.agent.sync;

import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Nothing;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deregisters services that were removed through the servers, and acknowledges each removal once it is on disk. A
 * service that has been registered again is kept. Thread-safe.
 */
final class RemovedServices {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final LocalState local;
    private final CatalogCalls catalog;
    private final Deregistration deregistration;

    /**
     * A removal reported by the servers.
     *
     * @param index distinguishes it from later removals of the same service
     * @param nanos its time on this agent's monotonic clock, possibly slightly early
     */
    record Removed(String serviceId, long index, long nanos) {}

    RemovedServices(LocalState local, CatalogCalls catalog, Deregistration deregistration) {
        this.local = local;
        this.catalog = catalog;
        this.deregistration = deregistration;
    }

    /** When this returns, the services are gone from the local state. */
    void apply(List<Removed> removals) {
        removals.forEach(this::apply);
    }

    private void apply(Removed removed) {
        String id = removed.serviceId();
        LocalService before = local.snapshot().service(id);
        Reply<Done> done = deregistration.deregister(id, removed.nanos());
        if (before != null && local.snapshot().service(id) == null) {
            log(before);
        }
        done.whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<Done>) {
                catalog.removalDone(removed).whenDone(response -> log(id, response));
            }
        });
    }

    private static void log(LocalService removed) {
        if (removed.origin() == Origin.CONFIG) {
            LOG.atWarn()
                    .addKeyValue("service", removed.id())
                    .log("Service was deregistered remotely but is defined in a configuration file: it returns at"
                            + " the next reload or start");
            return;
        }
        LOG.atInfo().addKeyValue("service", removed.id()).log("Service was deregistered remotely");
    }

    /** On failure, the servers report the removal again in the next full sync. */
    private static void log(String id, Outcome<Nothing> response) {
        if (response instanceof Outcome.Failure<Nothing>(Throwable cause)) {
            LOG.atWarn()
                    .addKeyValue("service", id)
                    .addKeyValue("error", cause.getMessage())
                    .log("Failed to confirm a service removal to the servers");
        }
    }
}

package dev.praetor.server.admission;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.table.StateReader;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the checks that only take a stored row out of discovery: drains, suspicions and stand-ins. Their IDs follow
 * from that row, and no marker is marked itself, so their number is bounded. A full store therefore accepts them. Pure.
 */
public final class Markers {

    private Markers() {}

    /** Returns the stored node, instance or check that a check marks, or null if it is no marker of a stored row. */
    public static @Nullable Record subjectOf(HealthCheck check, StateReader state) {
        String serviceId = check.serviceId();
        if (check.isSuspicion()) {
            HealthCheck suspect =
                    CatalogReads.check(state, check.node(), check.checkId().substring(HealthCheck.SUSPICION.length()));
            return suspect == null
                            || suspect.isSuspicion()
                            || marksOwner(suspect)
                            || !suspect.serviceId().equals(serviceId)
                    ? null
                    : suspect;
        }
        if (!marksOwner(check)) {
            return null;
        }
        return serviceId.isEmpty()
                ? CatalogReads.node(state, check.node())
                : CatalogReads.service(state, check.node(), serviceId);
    }

    private static boolean marksOwner(HealthCheck check) {
        String drain = check.serviceId().isEmpty()
                ? HealthCheck.NODE_MAINTENANCE
                : HealthCheck.SERVICE_MAINTENANCE + check.serviceId();
        return check.checkId().equals(drain) || StandIn.is(check);
    }
}

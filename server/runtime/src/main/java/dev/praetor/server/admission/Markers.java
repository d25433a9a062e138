package dev.praetor.server.admission;

import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.StandIn;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the checks that only take a stored row out of discovery: drains, suspicions, exclusions and stand-ins. Their IDs follow
 * from that row, and no marker is marked itself, so their number is bounded. A full store therefore accepts them. Pure.
 */
public final class Markers {

    private Markers() {}

    /** Returns the stored node, instance or check that a check marks, or null if it is no marker of a stored row. */
    public static @Nullable Record subjectOf(HealthCheck check, StateReader state) {
        String serviceId = check.serviceId();
        if (Suspicions.isUncertain(check.checkId()) || Exclusions.isId(check.checkId())) {
            ServiceInstance instance = CatalogReads.service(state, check.node(), serviceId);
            return instance != null && isDerived(check, instance.service(), state) ? instance : null;
        }
        if (check.isSuspicion()) {
            HealthCheck suspect =
                    CatalogReads.check(state, check.node(), check.checkId().substring(HealthCheck.SUSPICION.length()));
            return suspect == null
                            || suspect.isSuspicion()
                            || Exclusions.isId(suspect.checkId())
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

    /** The servers' markers follow from a check of the instance, of its node, or of the service behind it if it is a proxy. */
    private static boolean isDerived(HealthCheck marker, NodeService service, StateReader state) {
        String id = marker.checkId();
        String markedId = Exclusions.isId(id) ? Exclusions.markedBy(marker) : Suspicions.markedBy(id);
        HealthCheck marked = CatalogReads.check(state, marker.node(), markedId);
        return marked != null
                && !marked.isSuspicion()
                && !Exclusions.isId(marked.checkId())
                && !marksOwner(marked)
                && Stream.of("", service.id(), service.proxy().destinationServiceId())
                        .anyMatch(owner -> Names.same(owner, marked.serviceId()))
                && (Exclusions.isId(id)
                        || id.equals(
                                Suspicions.uncertain(marked, service.id(), "").checkId()));
    }

    private static boolean marksOwner(HealthCheck check) {
        String drain = check.serviceId().isEmpty()
                ? HealthCheck.NODE_MAINTENANCE
                : HealthCheck.SERVICE_MAINTENANCE + check.serviceId();
        return check.checkId().equals(drain) || StandIn.is(check);
    }
}

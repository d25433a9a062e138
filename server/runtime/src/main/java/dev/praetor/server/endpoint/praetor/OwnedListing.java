package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.time.Clock;
import dev.praetor.check.CheckType;
import dev.praetor.check.StoredChecks;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.explain.ListingExplanation;
import dev.praetor.model.explain.Removal;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import dev.praetor.state.catalog.CatalogReads;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Explains why the node {@code agentless}, or an instance on it, is listed. Only the leader knows running leases. */
record OwnedListing(AgentlessModule agentless, Clock clock) {

    /** @param service null for the node itself */
    ListingExplanation explain(String datacenter, @Nullable NodeService service, StateSnapshot state) {
        String id = service == null ? "" : service.id();
        List<HealthCheck> checks = CatalogReads.checks(state, Agentless.NODE, id);
        String lease = shortest(checks, check -> lease(check, state))
                .map(GoDuration::format)
                .orElse("");
        String until = shortest(checks, check -> agentless.tracker().leaseLeft(check.node(), check.checkId()))
                .map(left -> Instant.ofEpochMilli(clock.wallMillis())
                        .plus(left)
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString())
                .orElse("");
        Removal removal = new Removal(
                Removal.CATALOG,
                service == null
                        ? "This removes every service that the cluster owns."
                        : "This removes the service and its checks. A running application may register it again.",
                RemoveCommand.of(datacenter, Agentless.NODE, id));
        return new ListingExplanation(
                Agentless.NODE,
                id,
                service == null ? "" : service.service(),
                "cluster",
                reason(service, lease),
                until,
                lease,
                removal);
    }

    private static String reason(@Nullable NodeService service, String lease) {
        if (service == null) {
            return "This node holds the services that registered with the servers instead of an agent.";
        }
        return lease.isEmpty()
                ? "The cluster owns this instance. It has no lease, so it stays until it is deregistered."
                : "The cluster owns this instance, and deregisters it when a check stays critical for its whole lease.";
    }

    private @Nullable Duration lease(HealthCheck check, StateSnapshot state) {
        StoredDefinition stored = CheckDefinitions.get(state, check.checkId());
        CheckType type = stored == null ? null : StoredChecks.decode(stored.json());
        return type != null && StoredChecks.hasLease(type.probe())
                ? agentless.settings().lease(type.probe().deregisterCriticalServiceAfter())
                : null;
    }

    private static Optional<Duration> shortest(
            List<HealthCheck> checks, Function<HealthCheck, @Nullable Duration> time) {
        return checks.stream().map(time).filter(Objects::nonNull).min(Duration::compareTo);
    }
}

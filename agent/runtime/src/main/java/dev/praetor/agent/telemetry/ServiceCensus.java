package dev.praetor.agent.telemetry;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.catalog.ServiceSummary;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Counts each service's instances by health, and those that reject their configuration. A suspicion does not count,
 * because it must fire no alert. Not thread-safe.
 *
 * <p>A service is counted again only if its health index has changed, so a large, quiet catalog costs one lookup per
 * service. A service that loses its last instance stays in the result for a while, with zeros, because an alert cannot
 * fire on a missing series. If there are too many services, those that would fire an alert come first.
 */
final class ServiceCensus {

    /** Each service has four series. */
    static final int MAX_SERVICES = 1_000;

    /** How long a service without instances stays in the result. */
    static final Duration DEPARTED_RETENTION = Duration.ofHours(1);

    record Count(String service, int passing, int warning, int critical, int rejecting) {

        /** Lower is more urgent. */
        private int rank() {
            if (passing + warning + critical == 0) {
                return 1;
            }
            return passing == 0 || rejecting > 0 ? 0 : 2;
        }
    }

    /** The instances of a service at a health index. */
    private record Tally(@Unsigned long index, int passing, int warning, int critical) {
        static final Tally UNCOUNTED = new Tally(-1, 0, 0, 0);
    }

    private Map<String, Tally> registered = new HashMap<>();

    /** The monotonic time at which each service was found to be gone, oldest first. */
    private final SequencedMap<String, Long> departed = new LinkedHashMap<>();

    private @Unsigned long namesIndex = -1;
    private @Unsigned long resultIndex = -1;
    private List<Count> result = List.of();

    /** Notes which services exist. Followers do this too, so that a new leader knows which have just departed. */
    void observe(StateSnapshot state, long nowNanos) {
        @Unsigned
        long index =
                Math.max(state.floor(), state.table(CatalogTables.SERVICE_NAMES).lastChange());
        if (index != namesIndex) {
            namesIndex = index;
            Map<String, Tally> previous = registered;
            registered = new HashMap<>();
            for (ServiceSummary summary : state.table(CatalogTables.SERVICE_NAMES)
                    .rows()
                    .prefix(new byte[0])
                    .toList()) {
                registered.put(
                        summary.name(), Objects.requireNonNullElse(previous.remove(summary.name()), Tally.UNCOUNTED));
                departed.remove(summary.name());
            }
            previous.keySet().forEach(name -> departed.put(name, nowNanos));
            resultIndex = -1;
        }
        while (!departed.isEmpty()
                && (departed.size() > MAX_SERVICES
                        || nowNanos - departed.firstEntry().getValue() > DEPARTED_RETENTION.toNanos())) {
            departed.pollFirstEntry();
            resultIndex = -1;
        }
    }

    /** Returns how many of the observed services exceed the limit. */
    int omitted() {
        return Math.max(0, registered.size() + departed.size() - MAX_SERVICES);
    }

    List<Count> count(StateSnapshot state, long nowNanos) {
        observe(state, nowNanos);
        @Unsigned
        long index = Stream.of(CatalogTables.SERVICES, CatalogTables.CHECKS, ReportStateModule.REPORTS)
                .mapToLong(table -> state.table(table).lastChange())
                .reduce(state.floor(), Math::max);
        if (index != resultIndex) {
            result = recount(state);
            resultIndex = index;
        }
        return result;
    }

    private List<Count> recount(StateSnapshot state) {
        Map<String, Integer> rejecting = new HashMap<>();
        for (ServiceInstance instance : ReportStateModule.rejectingInstances(state)) {
            rejecting.merge(instance.service().service(), 1, Integer::sum);
        }
        registered.replaceAll((name, known) -> tally(state, name, known));
        List<Count> counts = new ArrayList<>();
        registered.forEach((name, tally) -> counts.add(
                new Count(name, tally.passing(), tally.warning(), tally.critical(), rejecting.getOrDefault(name, 0))));
        departed.keySet().forEach(name -> counts.add(new Count(name, 0, 0, 0, 0)));
        return counts.stream()
                .sorted(Comparator.comparingInt(Count::rank).thenComparing(Count::service))
                .limit(MAX_SERVICES)
                .toList();
    }

    private static Tally tally(StateSnapshot state, String name, Tally known) {
        @Unsigned
        long index = Math.max(state.floor(), Marks.index(state, Scope.LOCAL, MarkKind.HEALTH, Names.lower(name)));
        if (index == known.index()) {
            return known;
        }
        int passing = 0;
        int warning = 0;
        int critical = 0;
        Cursor<ServiceInstance> instances = state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(name).build());
        while (instances.next()) {
            // The index ignores case, but ACLs do not.
            if (instances.value().service().service().equals(name)) {
                switch (CatalogReads.health(state, instances.value(), false)) {
                    case HealthCheck.PASSING -> passing++;
                    case HealthCheck.WARNING -> warning++;
                    default -> critical++;
                }
            }
        }
        return new Tally(index, passing, warning, critical);
    }
}

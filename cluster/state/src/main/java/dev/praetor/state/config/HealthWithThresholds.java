package dev.praetor.state.config;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListHealthByService;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import java.util.Map;

/**
 * Adds the protect thresholds to the instances of several services.
 *
 * @param enabled false if no threshold applies
 */
public record HealthWithThresholds(ListHealthByService instances, boolean enabled)
        implements Query<HealthWithThresholds.Result> {
    /** The instances, and the thresholds by lowercase service name. */
    public record Result(List<CheckServiceNode> instances, Map<String, Double> thresholds) {
        /** Replaces the instances. Returns this result for the same list. */
        @SuppressWarnings("ReferenceEquality") // filters return the same list if they remove nothing
        public Result with(List<CheckServiceNode> others) {
            return others == instances ? this : new Result(others, thresholds);
        }
    }

    @Override
    public Indexed<Result> run(StateSnapshot snapshot) {
        return new Indexed<>(
                index(snapshot),
                new Result(
                        instances.run(snapshot).value(),
                        enabled ? FindPolicies.thresholds(snapshot, instances.services()) : Map.of()));
    }

    @Unsigned
    long index(StateSnapshot snapshot) {
        @Unsigned long index = Math.max(instances.index(snapshot), snapshot.floor());
        return readsAllThresholds() ? Math.max(index, FindPolicies.lastThresholdChange(snapshot)) : index;
    }

    @Override
    public Interest interest() {
        return readsAllThresholds()
                ? new Interest.AnyOf(
                        List.of(instances.interest(), new Interest.EntryKind(Scope.LOCAL, ServiceConfigEntry.KIND)))
                : instances.interest();
    }

    /**
     * Whether the query must watch all thresholds. If it names its services, a changed threshold raises their marks.
     */
    private boolean readsAllThresholds() {
        return enabled && instances.services().isEmpty();
    }
}

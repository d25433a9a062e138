package dev.praetor.state.config;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a service's protect threshold to its instances. A change of the threshold raises the service's health marks, so
 * the index and interest are those of the instances.
 *
 * @param service empty if no threshold applies
 */
public record WithThreshold(Query<List<CheckServiceNode>> instances, String service) implements Query<InstanceSet> {
    public WithThreshold {
        service = Names.lower(service);
    }

    @Override
    public Indexed<InstanceSet> run(StateSnapshot snapshot) {
        return withThreshold(snapshot, instances.run(snapshot));
    }

    @Override
    public Indexed<InstanceSet> update(StateSnapshot snapshot, InstanceSet earlier, @Unsigned long since) {
        return withThreshold(snapshot, instances.update(snapshot, earlier.instances(), since));
    }

    private Indexed<InstanceSet> withThreshold(StateSnapshot snapshot, Indexed<List<CheckServiceNode>> found) {
        double threshold = service.isEmpty() ? 0 : FindPolicies.threshold(snapshot, service);
        return new Indexed<>(found.index(), new InstanceSet(found.value(), threshold));
    }

    @Override
    public Interest interest() {
        return instances.interest();
    }

    @Override
    public @Nullable Interest interestOf(InstanceSet result) {
        return instances.interestOf(result.instances());
    }
}

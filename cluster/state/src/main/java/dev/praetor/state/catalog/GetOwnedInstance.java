package dev.praetor.state.catalog;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import java.util.Optional;

/** Reads one cluster-owned instance, without its checks. */
public record GetOwnedInstance(String id) implements Query<Optional<NodeService>> {

    @Override
    public Indexed<Optional<NodeService>> run(StateSnapshot snapshot) {
        ServiceInstance instance = CatalogReads.service(snapshot, Agentless.NODE, id);
        return instance == null
                ? snapshot.indexed(sharedIndex(snapshot), Optional.empty())
                : snapshot.indexed(instance.service().raftIndex().modifyIndex(), Optional.of(instance.service()));
    }

    @Override
    public Interest interest() {
        return CatalogTables.ownedInterest(id);
    }

    @Override
    public @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return CatalogReads.service(snapshot, Agentless.NODE, id) == null
                ? snapshot.table(CatalogTables.SERVICES).lastChange()
                : 0;
    }
}

package dev.praetor.model.peering;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.GoStruct;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of an imported service.
 *
 * @param updated the new and changed instances; every one has a node and a service
 * @param removed the instances that are gone, identified by node name and service ID
 */
@GoStruct("ImportedChanges")
public record ImportedChanges(
        String name,
        @Nullable List<CheckServiceNode> updated,
        @Nullable List<CheckServiceNode> removed) {

    /** Returns the number of instances that differ. */
    public int count() {
        return (updated == null ? 0 : updated.size()) + (removed == null ? 0 : removed.size());
    }
}

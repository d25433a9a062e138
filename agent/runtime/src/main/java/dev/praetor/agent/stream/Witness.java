package dev.praetor.agent.stream;

import dev.praetor.base.Lists;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.state.table.HeapSize;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A later state of a service, which shows which instances of an earlier result are unchanged. It comes from a view with
 * any token. The agent cannot derive a new result from it, because it knows neither a prepared query's filters nor what
 * another token may read. But it can leave out every instance that the view does not confirm. Not thread-safe.
 */
final class Witness {

    /** The part of an instance that a lookup may depend on. A check's output is not. */
    private record Version(String node, long nodeIndex, String id, long serviceIndex, Set<String> statuses) {

        static @Nullable Version of(CheckServiceNode instance) {
            Node node = instance.node();
            NodeService service = instance.service();
            return node == null || service == null
                    ? null
                    : new Version(
                            node.node(),
                            node.raftIndex().modifyIndex(),
                            service.id(),
                            service.raftIndex().modifyIndex(),
                            Lists.orEmpty(instance.checks()).stream()
                                    .map(check -> check.status() + " " + check.checkId())
                                    .collect(Collectors.toSet()));
        }
    }

    /** The unchanged instances of each lookup, which only an outage needs. */
    private final Map<Object, List<CheckServiceNode>> confirmed = new HashMap<>();

    private InstanceSet instances;
    private long index;
    private long bytes;
    private long changes;

    /** @param earlier the instances of all results that this witness is for */
    Witness(KnownInstances state, List<CheckServiceNode> earlier) {
        instances = state.instanceSet();
        index = state.index();
        bytes = HeapSize.of(instances);
        changes = Math.max(1, earlier.size() - unchanged(earlier).size());
    }

    /** Takes a newer state, without looking at its unchanged instances. */
    void advance(KnownInstances state, long events) {
        int growth = state.instances().size() - instances.instances().size();
        changes += Math.max(events, Math.abs(growth));
        bytes += HeapSize.growth(instances, state.instanceSet());
        instances = state.instanceSet();
        index = state.index();
        confirmed.clear();
    }

    List<CheckServiceNode> confirmed(Object lookup, List<CheckServiceNode> earlier) {
        return confirmed.computeIfAbsent(lookup, _ -> unchanged(earlier));
    }

    private List<CheckServiceNode> unchanged(List<CheckServiceNode> earlier) {
        Set<@Nullable Version> current =
                instances.instances().stream().map(Version::of).collect(Collectors.toSet());
        current.remove(null);
        return earlier.stream()
                .filter(instance -> current.contains(Version.of(instance)))
                .toList();
    }

    long index() {
        return index;
    }

    long bytes() {
        return bytes;
    }

    /** Estimates how many instances have changed since the results were read. */
    long changes() {
        return changes;
    }
}

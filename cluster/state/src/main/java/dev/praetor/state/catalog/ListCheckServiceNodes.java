package dev.praetor.state.catalog;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.system.Marks;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the instances of a service with their nodes and checks, sorted by node and ID. Node checks come first.
 *
 * @param connect whether to list the service's mesh endpoints instead
 */
public record ListCheckServiceNodes(Scope scope, String service, boolean connect)
        implements Query<List<CheckServiceNode>> {

    /** Replacing the instances of one node costs about as much as joining this many. */
    private static final int INSTANCES_PER_CHANGE = 8;

    public ListCheckServiceNodes {
        service = Names.lower(service);
    }

    /** Reads the local scope. */
    public ListCheckServiceNodes(String service, boolean connect) {
        this(Scope.LOCAL, service, connect);
    }

    @Override
    public Indexed<List<CheckServiceNode>> run(StateSnapshot snapshot) {
        if (!scope.isLocal()) {
            return ImportedCatalog.instances(snapshot, scope, service, connect);
        }
        List<ServiceInstance> instances = Instances.of(snapshot, scope, service, connect);
        List<CheckServiceNode> joined = new ArrayList<>(instances.size());
        for (ServiceInstance instance : instances) {
            joined.add(Instances.withChecks(snapshot, scope, instance));
        }
        return indexed(snapshot, joined);
    }

    /** Joins only the instances on the nodes that have changed. */
    @Override
    public Indexed<List<CheckServiceNode>> update(
            StateSnapshot snapshot, List<CheckServiceNode> earlier, @Unsigned long since) {
        Set<String> changed = scope.isLocal() && earlier.size() >= INSTANCES_PER_CHANGE && snapshot.floor() <= since
                ? Marks.raisedSince(
                        snapshot,
                        since,
                        earlier.size() / INSTANCES_PER_CHANGE,
                        MarkKind.NODE_SERVICES,
                        MarkKind.NODE_CHECKS)
                : null;
        if (changed == null) {
            return run(snapshot);
        }
        SortedMap<byte[], String> nodes = new TreeMap<>(Arrays::compareUnsigned);
        changed.forEach(node -> nodes.put(CatalogTables.nodeKey(node), node));
        List<CheckServiceNode> joined = new ArrayList<>(earlier.size());
        int copied = 0;
        for (Map.Entry<byte[], String> node : nodes.entrySet()) {
            joined.addAll(earlier.subList(copied, firstFrom(earlier, node.getKey())));
            for (ServiceInstance instance : Instances.onNode(snapshot, service, connect, node.getValue())) {
                joined.add(Instances.withChecks(snapshot, scope, instance));
            }
            copied = firstFrom(earlier, KeyBuilder.successor(node.getKey()));
        }
        joined.addAll(earlier.subList(copied, earlier.size()));
        return indexed(snapshot, joined);
    }

    /** Returns the position of the first instance whose node's key is at least the given one. */
    private static int firstFrom(List<CheckServiceNode> instances, byte[] nodeKey) {
        int from = 0;
        int to = instances.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            String node = Objects.requireNonNull(instances.get(middle).node()).node();
            if (Arrays.compareUnsigned(CatalogTables.nodeKey(node), nodeKey) < 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    private Indexed<List<CheckServiceNode>> indexed(StateSnapshot snapshot, List<CheckServiceNode> joined) {
        MarkKind kind = connect ? MarkKind.CONNECT_HEALTH : MarkKind.HEALTH;
        return snapshot.indexed(Marks.index(snapshot, scope, kind, service), joined);
    }

    @Override
    public Interest interest() {
        return new Interest.Service(scope, service);
    }
}

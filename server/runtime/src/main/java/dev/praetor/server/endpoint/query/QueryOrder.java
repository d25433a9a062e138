package dev.praetor.server.endpoint.query;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.request.QuerySource;
import dev.praetor.server.endpoint.DistanceSorter;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListNodesAtAddress;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Orders query results by distance from a node if one is given, and randomly otherwise (semantics.md row 9.5).
 * Thread-safe.
 */
public final class QueryOrder {

    private static final String AGENT = "_agent";
    private static final String ADDRESS = "_ip";

    /** The source node moves to the front if it is among this many nearest results. */
    private static final int SOURCE_NODE_WINDOW = 10;

    private final DistanceSorter sorter;
    private final String datacenter;
    private final Supplier<RandomGenerator> random;

    /**
     * @param datacenter the local datacenter
     * @param random supplies a generator for the calling thread
     */
    public QueryOrder(DistanceSorter sorter, String datacenter, Supplier<RandomGenerator> random) {
        this.sorter = sorter;
        this.datacenter = datacenter;
        this.random = random;
    }

    /** Shuffles the instances and applies the limit. A limit of 0 or less keeps them all. */
    List<CheckServiceNode> shuffled(@Nullable List<CheckServiceNode> found, int limit) {
        return limited(shuffle(found), limit);
    }

    /** Returns the node to sort by, from the request or else from the query. Empty means random order. */
    String near(PreparedQuery query, PreparedQueryExecuteRequest request, StateSnapshot state) {
        QuerySource source = request.source();
        String from = source.datacenter().isEmpty() ? request.agent().datacenter() : source.datacenter();
        String near = source.node().isEmpty() ? query.service().near() : source.node();
        if (!from.equals(datacenter)) {
            return "";
        }
        return switch (near) {
            case AGENT -> request.agent().node();
            case ADDRESS -> nodeAt(source.ip(), state);
            default -> near;
        };
    }

    /** Sorts the instances by distance from a node, or shuffles them if there is none, and applies the limit. */
    List<CheckServiceNode> ordered(@Nullable List<CheckServiceNode> found, String node, int limit) {
        List<CheckServiceNode> shuffled = shuffle(found);
        if (shuffled.size() < 2 || node.isEmpty()) {
            return limited(shuffled, limit);
        }
        List<CheckServiceNode> sorted = new ArrayList<>(sorter.nearestFirst(shuffled, node, QueryOrder::node));
        for (int position = 0; position < Math.min(SOURCE_NODE_WINDOW, sorted.size()); position++) {
            if (Names.same(node(sorted.get(position)), node)) {
                Collections.swap(sorted, 0, position);
                break;
            }
        }
        return limited(sorted, limit);
    }

    private static String node(CheckServiceNode instance) {
        return instance.node() == null ? "" : instance.node().node();
    }

    private List<CheckServiceNode> shuffle(@Nullable List<CheckServiceNode> found) {
        List<CheckServiceNode> shuffled = found == null ? new ArrayList<>() : new ArrayList<>(found);
        Collections.shuffle(shuffled, random.get());
        return shuffled;
    }

    private static List<CheckServiceNode> limited(List<CheckServiceNode> instances, int limit) {
        return List.copyOf(limit > 0 && limit < instances.size() ? instances.subList(0, limit) : instances);
    }

    /** Returns the name of the node at an address, or an empty string. */
    private static String nodeAt(String address, StateSnapshot state) {
        return new ListNodesAtAddress(Scope.LOCAL, address)
                .run(state).value().stream()
                        .filter(node -> !address.isEmpty() && node.address().equals(address))
                        .map(Node::node)
                        .findFirst()
                        .orElse("");
    }
}

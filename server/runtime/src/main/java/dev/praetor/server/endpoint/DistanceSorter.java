package dev.praetor.server.endpoint;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.coordinate.Coordinates;
import dev.praetor.model.request.QuerySource;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.coordinate.CoordinateTables;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sorts results by network distance from a node, nearest first (semantics.md 7.3). The sort is stable, and nodes
 * without a coordinate come last. Coordinate changes do not wake blocking queries; results are sorted when the response
 * is built. Thread-safe.
 */
public final class DistanceSorter {

    private final Consensus consensus;
    private final String datacenter;

    /**
     * @param datacenter the local datacenter
     */
    public DistanceSorter(Consensus consensus, String datacenter) {
        this.consensus = consensus;
        this.datacenter = datacenter;
    }

    /** Accessors for the sortable rows of a response. */
    public record Rows<R, T>(
            Function<R, @Nullable List<T>> list, Function<T, String> node, BiFunction<R, List<T>, R> with) {}

    /** Sorts a reply's rows. Returns them unchanged if there is no source node or it has no coordinate. */
    public <R, T> Reply<RpcResponse<R>> nearestFirst(Reply<RpcResponse<R>> reply, QuerySource source, Rows<R, T> rows) {
        if (source.node().isEmpty() || !source.datacenter().equals(datacenter)) {
            return reply;
        }
        return reply.map(response -> sorted(response, source.node(), rows));
    }

    /** Sorts rows by distance from a node. Returns the same list if a gossiping node has no coordinate. */
    public <T> List<T> nearestFirst(List<T> rows, String from, Function<T, String> nodeOf) {
        StateSnapshot state = consensus.snapshot();
        List<Coordinate> origin = CoordinateTables.current(state, from);
        if (HeartbeatStateModule.contains(state, from)) {
            // The only known distance is the node's own.
            return rows.stream()
                    .sorted(Comparator.comparing(row -> !Names.same(nodeOf.apply(row), from)))
                    .toList();
        }
        return origin.isEmpty() ? rows : sorted(rows, nodeOf, origin, state);
    }

    private <R, T> RpcResponse<R> sorted(RpcResponse<R> response, String from, Rows<R, T> rows) {
        List<T> list = rows.list().apply(response.value());
        if (list == null || list.size() < 2) {
            return response;
        }
        List<T> sorted = nearestFirst(list, from, rows.node());
        return isSame(sorted, list) ? response : Responses.unshared(rows.with().apply(response.value(), sorted));
    }

    @SuppressWarnings("ReferenceEquality") // an unsorted list is returned as the same instance
    private static boolean isSame(List<?> sorted, List<?> rows) {
        return sorted == rows;
    }

    private record RowDistance<T>(double distance, T row) {}

    private static <T> List<T> sorted(
            List<T> list, Function<T, String> nodeOf, List<Coordinate> origin, StateSnapshot state) {
        Map<String, Double> distanceByNode = new HashMap<>();
        List<RowDistance<T>> withDistances = new ArrayList<>(list.size());
        for (T row : list) {
            double distance = distanceByNode.computeIfAbsent(
                    nodeOf.apply(row), node -> distance(origin, CoordinateTables.current(state, node)));
            withDistances.add(new RowDistance<>(distance, row));
        }
        withDistances.sort((left, right) -> Double.compare(left.distance(), right.distance()));
        return withDistances.stream().map(RowDistance::row).toList();
    }

    /** Returns the distance within the network segment that both nodes share. Matches Consul's observed behavior. */
    private static double distance(List<Coordinate> from, List<Coordinate> to) {
        String segment = "";
        if (from.size() == 1) {
            segment = from.getFirst().segment();
        } else if (to.size() == 1) {
            segment = to.getFirst().segment();
        }
        return Coordinates.distance(inSegment(segment, from), inSegment(segment, to));
    }

    private static @Nullable Coord inSegment(String segment, List<Coordinate> coordinates) {
        for (Coordinate coordinate : coordinates) {
            if (coordinate.segment().equals(segment)) {
                return coordinate.coord();
            }
        }
        return null;
    }
}

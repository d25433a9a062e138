package dev.praetor.state.coordinate;

import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.CoordinateCodec;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import java.util.List;

/** The coordinates table, keyed by node and segment. Deleting a node deletes its coordinates (semantics.md 4.5). */
public final class CoordinateTables {

    public static final Table<Coordinate> COORDINATES = new Table<>(
            11,
            "coordinates",
            ClusterVersion.BASELINE,
            RowCodec.of(CoordinateCodec.INSTANCE),
            CoordinateTables::key,
            coordinate -> 0);

    private CoordinateTables() {}

    static byte[] key(Coordinate coordinate) {
        return new KeyBuilder()
                .name(coordinate.node())
                .text(coordinate.segment())
                .build();
    }

    /** The coordinates of a node, by segment. */
    public static List<Coordinate> of(StateReader state, String node) {
        return state.table(COORDINATES)
                .rows()
                .prefix(new KeyBuilder().name(node).build())
                .toList();
    }

    /** Like {@link #of}, but empty for an agent without gossip, which may have a stored one from when it gossiped. */
    public static List<Coordinate> current(StateReader state, String node) {
        return HeartbeatStateModule.contains(state, node) ? List.of() : of(state, node);
    }

    /** Returns the node's coordinates whose segment differs from this one's only in letter case. */
    public static List<Coordinate> inOtherCase(StateReader state, Coordinate coordinate) {
        String segment = coordinate.segment();
        return segment.isEmpty()
                ? List.of()
                : of(state, coordinate.node()).stream()
                        .filter(stored -> !stored.segment().equals(segment) && Names.same(stored.segment(), segment))
                        .toList();
    }

    /** Removes the coordinates of a node. */
    public static void removeForNode(Transaction transaction, String node) {
        for (Coordinate coordinate : of(transaction, node)) {
            transaction.remove(COORDINATES, key(coordinate));
        }
    }
}

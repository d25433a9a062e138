package dev.praetor.state.join;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationCodec;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrolledNodeCodec;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tables of cluster CA rotations. */
public final class RotationTables {
    private static final byte[] ROTATION_KEY = new KeyBuilder().build();

    public static final Table<CaRotation> ROTATION = new Table<>(
            38,
            "cluster-ca-rotation",
            ClusterVersion.V4,
            RowCodec.of(CaRotationCodec.INSTANCE),
            _ -> ROTATION_KEY,
            CaRotation::modifyIndex);

    /** The nodes that have confirmed the current phase. */
    public static final Table<EnrolledNode> CONFIRMED = new Table<>(
            39,
            "cluster-ca-confirmations",
            ClusterVersion.V4,
            RowCodec.of(EnrolledNodeCodec.INSTANCE),
            node -> JoinTables.nodeKey(node.name()),
            EnrolledNode::modifyIndex);

    private RotationTables() {}

    /** Returns the latest rotation, or null if there has been none. */
    public static @Nullable CaRotation rotation(StateReader state) {
        return state.table(ROTATION).rows().get(ROTATION_KEY);
    }

    /** Returns the current step, or an empty string if there has been no rotation. */
    public static String step(StateReader state) {
        CaRotation rotation = rotation(state);
        return rotation == null ? "" : rotation.trust().step();
    }

    public static boolean inProgress(StateReader state) {
        CaRotation rotation = rotation(state);
        return rotation != null && !rotation.isDone();
    }

    public static boolean hasConfirmed(StateReader state, EnrolledNode node) {
        EnrolledNode confirmed = state.table(CONFIRMED).rows().get(JoinTables.nodeKey(node.name()));
        return confirmed != null && confirmed.id().equals(node.id());
    }

    /** Returns the nodes that have yet to confirm the current phase, by name. */
    public static List<EnrolledNode> pending(StateReader state) {
        if (!inProgress(state)) {
            return List.of();
        }
        return state.table(JoinTables.NODES).rows().prefix(new byte[0]).toList().stream()
                .filter(node -> !hasConfirmed(state, node))
                .toList();
    }
}

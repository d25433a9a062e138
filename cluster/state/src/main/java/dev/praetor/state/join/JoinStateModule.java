package dev.praetor.state.join;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.join.CaRotationCommandCodec;
import dev.praetor.model.join.EnrollmentCommandCodec;
import dev.praetor.model.join.JoinTokenCommandCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import java.util.List;

/** The tables and commands of {@code init} and {@code join}. */
public final class JoinStateModule {

    public static final CommandType JOIN_TOKEN = CommandType.of(
            "JOIN_TOKEN",
            113,
            ClusterVersion.V4,
            JoinTokenCommandCodec.INSTANCE,
            new ApplyJoinToken(),
            "fsm.join_token");

    /** Returns the secret of the node's ACL token for a join or a token replacement. */
    public static final CommandType ENROLLMENT = CommandType.of(
            "ENROLLMENT",
            114,
            ClusterVersion.V4,
            EnrollmentCommandCodec.INSTANCE,
            new ApplyEnrollment(),
            "fsm.enrollment");

    public static final CommandType CA_ROTATION = CommandType.of(
            "CA_ROTATION",
            123,
            ClusterVersion.V4,
            CaRotationCommandCodec.INSTANCE,
            new ApplyCaRotation(),
            "fsm.ca_rotation");

    /** The tables describe this cluster's machines, not its data, so they are independent of user snapshots. */
    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.preserved(JoinTables.AUTHORITY),
                    TableDescriptor.preserved(JoinTables.TOKENS),
                    TableDescriptor.preserved(JoinTables.NODES),
                    TableDescriptor.preserved(RotationTables.ROTATION),
                    TableDescriptor.preserved(RotationTables.CONFIRMED)),
            List.of(JOIN_TOKEN, ENROLLMENT, CA_ROTATION));

    private JoinStateModule() {}
}

package dev.praetor.state.join;

import static java.util.Objects.requireNonNull;

import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.CaRotation;
import dev.praetor.model.join.CaRotationBuilder;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterAuthorityBuilder;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import org.jspecify.annotations.Nullable;

/** Starts a rotation of the cluster CA, records the nodes' progress and changes phases. */
final class ApplyCaRotation implements CommandHandler<CaRotationCommand> {
    @Override
    public @Nullable Object apply(CaRotationCommand command, Transaction transaction) {
        ClusterAuthority authority = JoinTables.authority(transaction);
        if (authority == null) {
            throw new CommandRejectedException(ErrorCode.CONFLICT, JoinErrors.NO_AUTHORITY);
        }
        boolean starts = command.op().equals(CaRotationCommand.START);
        if (!command.step().equals(RotationTables.step(transaction))
                || starts == RotationTables.inProgress(transaction)) {
            throw new CommandRejectedException(ErrorCode.CONFLICT, JoinErrors.OTHER_PHASE);
        }
        switch (command.op()) {
            case CaRotationCommand.START ->
                enter(CaRotation.TRUST, ApplyEnrollment.required(command.rotation()), transaction);
            case CaRotationCommand.CONFIRM ->
                transaction.put(
                        RotationTables.CONFIRMED,
                        ApplyEnrollment.required(command.node()).withModifyIndex(transaction.index()));
            case CaRotationCommand.ADVANCE -> advance(authority, transaction);
            default -> throw new CommandRejectedException("invalid CA rotation operation: " + command.op());
        }
        return null;
    }

    private static void advance(ClusterAuthority authority, Transaction transaction) {
        // A node may have joined since the leader checked.
        if (!RotationTables.pending(transaction).isEmpty()) {
            return;
        }
        CaRotation rotation = requireNonNull(RotationTables.rotation(transaction));
        switch (rotation.phase()) {
            case CaRotation.TRUST -> switchSigner(authority, rotation, transaction);
            case CaRotation.REISSUE -> enter(CaRotation.RETIRE, rotation, transaction);
            default -> enter(CaRotation.DONE, rotation, transaction);
        }
    }

    /** Makes the new CA the signer. Deletes all join tokens, because a machine that used one would trust the old CA. */
    private static void switchSigner(ClusterAuthority authority, CaRotation rotation, Transaction transaction) {
        transaction.put(
                JoinTables.AUTHORITY,
                ClusterAuthorityBuilder.from(authority)
                        .certificate(rotation.certificate())
                        .privateKey(rotation.privateKey())
                        .crossSigned(rotation.crossSigned())
                        .modifyIndex(transaction.index())
                        .build());
        for (StoredJoinToken token : JoinTables.tokens(transaction)) {
            transaction.remove(JoinTables.TOKENS, JoinTables.tokenKey(token.id()));
        }
        enter(
                CaRotation.REISSUE,
                CaRotationBuilder.from(rotation).privateKey("").build(),
                transaction);
    }

    private static void enter(String phase, CaRotation rotation, Transaction transaction) {
        for (EnrolledNode node : transaction
                .table(RotationTables.CONFIRMED)
                .rows()
                .prefix(new byte[0])
                .toList()) {
            transaction.remove(RotationTables.CONFIRMED, JoinTables.nodeKey(node.name()));
        }
        transaction.put(
                RotationTables.ROTATION,
                CaRotationBuilder.from(rotation)
                        .phase(phase)
                        .modifyIndex(transaction.index())
                        .build());
    }
}

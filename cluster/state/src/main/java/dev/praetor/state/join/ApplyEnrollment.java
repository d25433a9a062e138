package dev.praetor.state.join;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.ClusterAuthorityBuilder;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.state.acl.AclStateModule;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandRejectedException;
import dev.praetor.state.table.Transaction;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Changes the cluster CA or an enrolled node. A node and its ACL token always change together. */
final class ApplyEnrollment implements CommandHandler<EnrollmentCommand> {

    @Override
    public @Nullable Object apply(EnrollmentCommand command, Transaction transaction) {
        switch (command.op()) {
            case EnrollmentCommand.INIT -> init(command, transaction);
            case EnrollmentCommand.CONFIGURE -> configure(required(command.authority()), transaction);
            case EnrollmentCommand.REMOVE -> remove(required(command.node()), transaction);
            case EnrollmentCommand.JOIN -> {
                return join(command, transaction);
            }
            case EnrollmentCommand.REPLACE_TOKEN -> {
                return replaceToken(required(command.node()), required(command.token()), transaction);
            }
            default -> throw new CommandRejectedException("invalid enrollment operation: " + command.op());
        }
        return null;
    }

    private static void init(EnrollmentCommand command, Transaction transaction) {
        ClusterAuthority authority = required(command.authority());
        if (JoinTables.authority(transaction) == null) {
            enroll(required(command.node()), required(command.token()), transaction);
            write(authority, authority.certTtl(), transaction);
        }
    }

    private static void configure(ClusterAuthority settings, Transaction transaction) {
        ClusterAuthority authority = JoinTables.authority(transaction);
        if (authority == null) {
            throw new CommandRejectedException(ErrorCode.CONFLICT, JoinErrors.NO_AUTHORITY);
        }
        write(authority, settings.certTtl(), transaction);
    }

    private static void write(ClusterAuthority authority, Duration certTtl, Transaction transaction) {
        transaction.put(
                JoinTables.AUTHORITY,
                ClusterAuthorityBuilder.from(authority)
                        .certTtl(certTtl)
                        .modifyIndex(transaction.index())
                        .build());
    }

    /** Repeats the leader's checks on stored rows, because concurrent joins compete for a token's last use. */
    private static String join(EnrollmentCommand command, Transaction transaction) {
        EnrolledNode node = required(command.node());
        ACLToken token = required(command.token());
        StoredJoinToken joinToken = JoinTables.token(transaction, command.joinTokenId());
        if (joinToken == null || joinToken.server() != node.server()) {
            throw new CommandRejectedException(ErrorCode.PERMISSION_DENIED, JoinErrors.BAD_TOKEN);
        }
        EnrolledNode previous = JoinTables.node(transaction, node.name());
        if (previous != null && previous.server() && !node.server()) {
            throw new CommandRejectedException(
                    ErrorCode.CONFLICT,
                    JoinErrors.CONFLICT + "node name " + GoQuote.quote(node.name())
                            + " belongs to a server; choose another name, or remove that node first");
        }
        enroll(node, token, transaction);
        if (previous != null) {
            deleteToken(previous, transaction);
        }
        ApplyJoinToken.write(joinToken, joinToken.uses() - 1, transaction);
        return token.secretId();
    }

    /** Writes the token first, because only that step can fail. */
    private static void enroll(EnrolledNode node, ACLToken token, Transaction transaction) {
        writeToken(token, transaction);
        transaction.put(JoinTables.NODES, node.withModifyIndex(transaction.index()));
    }

    private static String replaceToken(EnrolledNode node, ACLToken token, Transaction transaction) {
        EnrolledNode stored = JoinTables.node(transaction, node.name());
        if (stored == null || !stored.id().equals(node.id())) {
            throw new CommandRejectedException(ErrorCode.PERMISSION_DENIED, JoinErrors.notEnrolled(node.name()));
        }
        ACLToken existing = JoinTables.aclToken(transaction, stored);
        if (existing != null) {
            return existing.secretId();
        }
        writeToken(token, transaction);
        return token.secretId();
    }

    private static void remove(EnrolledNode node, Transaction transaction) {
        EnrolledNode stored = JoinTables.node(transaction, node.name());
        if (stored != null && stored.id().equals(node.id())) {
            deleteToken(stored, transaction);
            transaction.remove(JoinTables.NODES, JoinTables.nodeKey(stored.name()));
        }
    }

    private static void writeToken(ACLToken token, Transaction transaction) {
        AclStateModule.ACL_TOKEN_SET.apply(ACLTokenBatchSetRequest.of(token), transaction);
    }

    private static void deleteToken(EnrolledNode node, Transaction transaction) {
        transaction.remove(AclTables.TOKENS, AclTables.key(node.id()));
    }

    static <T> T required(@Nullable T part) {
        if (part == null) {
            throw new CommandRejectedException("the enrollment command is incomplete");
        }
        return part;
    }
}

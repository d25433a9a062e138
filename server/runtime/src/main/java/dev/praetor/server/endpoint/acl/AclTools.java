package dev.praetor.server.endpoint.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.replication.Primary;
import dev.praetor.server.settings.PrimarySettings;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.GetAclRow;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.precondition.Fact;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Table;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies and shared helpers of the ACL RPC methods. Thread-safe.
 *
 * @param proposals writes to the Raft log
 * @param tokens resolves tokens
 * @param nodeName this server's node name
 * @param primary the datacenter that stores policies, roles and global tokens
 * @param primaryServers forwards writes to that datacenter
 */
public record AclTools(
        Proposals proposals,
        Clock clock,
        AclSettings settings,
        TokenResolver tokens,
        String nodeName,
        PrimarySettings primary,
        Primary primaryServers) {

    /**
     * Whether a write to the token must be forwarded to the primary datacenter. Pass {@code null} for a token that is
     * unknown locally.
     */
    boolean isWrittenInPrimary(@Nullable ACLToken token) {
        return !primary.isPrimary() && (token == null || !token.local());
    }

    /** Forwards a request that is addressed to the primary datacenter. */
    <Q, R> Reply<RpcResponse<R>> forwardToPrimary(Method<Q, R> method, Q request) {
        return primaryServers.call(method, request).map(Responses::unshared);
    }

    /**
     * Requires that this datacenter stores tokens.
     *
     * @throws RpcException with the given message if it does not
     */
    void requireTokens(String rejection) {
        if (!primary.hasTokens()) {
            throw new RpcException(rejection);
        }
    }

    /** Returns tools whose writes history attributes to a caller. */
    AclTools by(Permissions caller) {
        return with(proposals.by(caller));
    }

    /**
     * Runs a write while no other write can change a row, so that an update cannot bring back a deleted object.
     *
     * @param id empty if the write generates the ID
     */
    <T> Reply<T> holding(Table<?> table, String id, Record request, Function<AclTools, Reply<T>> write) {
        return id.isEmpty()
                ? write.apply(this)
                : proposals.holding(Precondition.on(Fact.row(table, id)), request, held -> write.apply(with(held)));
    }

    AclTools with(Proposals target) {
        return new AclTools(target, clock, settings, tokens, nodeName, primary, primaryServers);
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.wallMillis());
    }

    StateSnapshot state() {
        return proposals.state();
    }

    /** Returns a row by ID or name, with its link names up to date, or {@code null} if it does not exist. */
    <R> @Nullable R find(Table<R> table, String id) {
        return find(table, null, id);
    }

    /** Returns a row from a secondary index, or {@code null} if it does not exist. */
    <R> @Nullable R find(Table<R> table, @Nullable Index<R> index, String name) {
        Indexed<@Nullable R> found = new GetAclRow<>(table, index, name).run(state());
        return found.value();
    }

    /**
     * Returns a row that must exist.
     *
     * @param kind the object kind, for the error message
     * @throws RpcException if the row does not exist
     */
    <R> R requireExisting(Table<R> table, String id, String kind) {
        R row = find(table, id);
        if (row == null) {
            throw new RpcException(ErrorCode.ACL_OBJECT_NOT_FOUND, kind + " does not exist: ACL not found");
        }
        return row;
    }

    /**
     * Writes a row and returns the stored version.
     *
     * @param operation the operation, for the error message, such as {@code policy upsert}
     * @param id the row's ID
     */
    <R> Reply<RpcResponse<R>> write(CommandType type, Record command, String operation, Table<R> table, String id) {
        return propose(type, command, operation).map(_ -> Responses.unshared(readBack(table, id)));
    }

    Reply<?> propose(CommandType type, Record command, String operation) {
        return proposals.propose(type, command, "Failed to apply " + operation + " request: ");
    }

    /** Returns a row that was just written. */
    <R> R readBack(Table<R> table, String id) {
        R row = find(table, id);
        if (row == null) {
            throw new RpcException("the ACL object was deleted immediately after it was written");
        }
        return row;
    }

    /** Generates an unused ID. */
    String newId() {
        String id = UUID.randomUUID().toString();
        while (isTaken(id)) {
            id = UUID.randomUUID().toString();
        }
        return id;
    }

    /** Whether the ID is in use as a token's accessor or secret, or as another ACL object's ID. */
    boolean isTaken(String id) {
        return find(AclTables.TOKENS, id) != null
                || find(AclTables.TOKENS, AclTables.TOKENS_BY_SECRET, id) != null
                || find(AclTables.POLICIES, id) != null
                || find(AclTables.ROLES, id) != null
                || find(AclTables.BINDING_RULES, id) != null;
    }
}

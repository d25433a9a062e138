package dev.praetor.server.auth;

import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ApplyBootstrap;
import dev.praetor.state.acl.Builtin;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves token permissions from this server's latest state. Results are cached, so a lookup costs two state reads
 * while the token, policies and roles are unchanged. Thread-safe.
 */
public final class StateTokenResolver implements TokenResolver {

    /** The size of a cache entry, excluding its secret and its authorizer, which is counted separately. */
    private static final long ENTRY_BYTES = 288;

    private final Supplier<StateSnapshot> state;
    private final Clock clock;
    private final PermissionsFactory factory;
    private final CacheBudget.Cache<String, CacheEntry> tokens;

    /** A token's resolved permissions and their inputs. The row is held weakly, so that deleting the token frees it. */
    private record CacheEntry(
            WeakReference<ACLToken> token,
            @Unsigned long policies,
            @Unsigned long roles,
            Permissions permissions) {

        boolean isCurrent(ACLToken row, StateSnapshot snapshot) {
            return token.refersTo(row)
                    && policies == snapshot.table(AclTables.POLICIES).lastChange()
                    && roles == snapshot.table(AclTables.ROLES).lastChange();
        }
    }

    /**
     * @param state supplies this server's latest state
     * @param datacenter the local datacenter, because grants can be scoped to datacenters
     * @param allowByDefault whether access is allowed when no rule matches
     */
    public StateTokenResolver(Supplier<StateSnapshot> state, Clock clock, String datacenter, boolean allowByDefault) {
        this(state, clock, datacenter, allowByDefault, CacheBudget.ofHeap());
    }

    StateTokenResolver(
            Supplier<StateSnapshot> state, Clock clock, String datacenter, boolean allowByDefault, CacheBudget budget) {
        this.state = state;
        this.clock = clock;
        this.factory = new PermissionsFactory(datacenter, allowByDefault, budget);
        this.tokens = budget.newCache();
    }

    @Override
    public Permissions of(String token) {
        boolean anonymous = token.isEmpty() || token.equals(Builtin.ANONYMOUS_SECRET);
        StateSnapshot snapshot = state.get();
        ACLToken row = row(snapshot, anonymous ? Builtin.ANONYMOUS_SECRET : token);
        if (row == null) {
            if (anonymous) {
                return new Permissions(factory.defaultAuthorizer(), "");
            }
            throw notFound(token, snapshot);
        }
        if (PermissionsFactory.isExpired(row, Instant.ofEpochMilli(clock.wallMillis()))
                || NodeTokens.isOrphaned(snapshot, row)) {
            throw notFound(token, snapshot);
        }
        CacheEntry cached = tokens.get(row.secretId());
        if (cached != null && cached.isCurrent(row, snapshot)) {
            return cached.permissions();
        }
        CacheEntry entry = new CacheEntry(
                new WeakReference<>(row),
                snapshot.table(AclTables.POLICIES).lastChange(),
                snapshot.table(AclTables.ROLES).lastChange(),
                factory.of(AclLookup.in(snapshot), row));
        if (cached != null && cached.permissions().equals(entry.permissions())) {
            entry = new CacheEntry(entry.token(), entry.policies(), entry.roles(), cached.permissions());
        }
        tokens.put(row.secretId(), entry, ENTRY_BYTES + row.secretId().length());
        return entry.permissions();
    }

    /** Whether this server's state has a token, expired or not. */
    boolean has(String token) {
        return has(state.get(), token);
    }

    /** Whether a state has a token, expired or not. */
    public static boolean has(StateSnapshot state, String token) {
        return row(state, token) != null;
    }

    /** Whether the state holds the token and it is local to this datacenter. */
    public static boolean isLocal(StateSnapshot state, String token) {
        ACLToken row = token.isEmpty() ? null : row(state, token);
        return row != null && row.local();
    }

    private static @Nullable ACLToken row(StateSnapshot state, String secret) {
        return state.table(AclTables.TOKENS).rows(AclTables.TOKENS_BY_SECRET).get(AclTables.secretKey(secret));
    }

    /** No token can exist before the ACL system is bootstrapped, and the error says so. */
    private static RpcException notFound(String token, StateSnapshot snapshot) {
        RpcException rejection = TokenResolver.unknown(token);
        return ApplyBootstrap.resetIndex(snapshot) != 0
                ? rejection
                : RpcException.prefixed(
                        "ACL system must be bootstrapped before making any requests that require authorization: ",
                        rejection);
    }
}

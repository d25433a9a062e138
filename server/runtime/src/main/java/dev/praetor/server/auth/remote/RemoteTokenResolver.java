package dev.praetor.server.auth.remote;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenCodec;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.RemoteObserver;
import dev.praetor.protocol.auth.RemoteSettings;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.PermissionsFactory;
import dev.praetor.state.acl.Builtin;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves tokens on remote servers and caches the responses for the configured TTLs. If no server responds,
 * {@code acl.down_policy} applies (semantics.md 11.7). Client agents query their own datacenter, and servers without
 * replicated tokens query the primary. Thread-safe.
 */
public final class RemoteTokenResolver {

    private static final Logger LOG = LoggerFactory.getLogger("agent.acl");

    /** Longer tokens are rejected without a request to a server. A secret ID has 36 characters. */
    static final int MAX_TOKEN_LENGTH = 4096;

    /** The error returned by servers with ACLs disabled. */
    private static final Duration DISABLED_TTL = Duration.ofSeconds(30);

    /** The maximum number of attempts when a token's links change during resolution. */
    private static final int MAX_ATTEMPTS = 5;

    private final Duration tokenTtl;
    private final DownPolicy downPolicy;
    private final Permissions downPermissions;

    /** For another datacenter's local token. Consul applies the down policy, which may allow what the default denies. */
    private final Permissions foreignPermissions;

    private final AclCalls calls;
    private final Supplier<AclLookup> replicas;
    private final RemoteObserver observer;
    private final Clock clock;
    private final PermissionsFactory factory;
    private final AclCache<ACLToken> tokens =
            new AclCache<>(token -> MsgpackWriter.sizeOf(token, ACLTokenCodec.INSTANCE));
    private final LinkedObjects<ACLRole> roles;
    private final LinkedObjects<ACLPolicy> policies;
    private final SingleFlight<Permissions> inFlight = new SingleFlight<>();

    private volatile boolean responded;

    /** The monotonic time at which a server reported that ACLs are disabled; {@code null} if none has. */
    private volatile @Nullable Long disabledNanos;

    /**
     * @param calls the RPCs, which must outlast the failure of one server, but not an outage
     * @param replicas the locally replicated policies and roles, which need not be fetched; {@link AclLookup#EMPTY} if
     *     there are none
     */
    public RemoteTokenResolver(
            RemoteSettings settings,
            AclCalls calls,
            Supplier<AclLookup> replicas,
            RemoteObserver observer,
            Clock clock) {
        this.tokenTtl = settings.ttls().token();
        this.downPolicy = DownPolicy.of(settings.downPolicy());
        this.downPermissions =
                new Permissions(downPolicy.authorizer(settings.allowByDefault()), Permissions.FALLBACK_ACCESSOR);
        this.foreignPermissions = settings.allowByDefault()
                ? downPermissions
                : new Permissions(Authorizer.nothing(), Permissions.FALLBACK_ACCESSOR);
        this.calls = calls;
        this.replicas = replicas;
        this.observer = observer;
        this.clock = clock;
        this.factory = new PermissionsFactory(calls.datacenter(), settings.allowByDefault());
        this.roles = new LinkedObjects<>(
                settings.ttls().role(), downPolicy, clock, ACLRoleCodec.INSTANCE, ACLRole::id, calls::roles);
        this.policies = new LinkedObjects<>(
                settings.ttls().policy(), downPolicy, clock, ACLPolicyCodec.INSTANCE, ACLPolicy::id, calls::policies);
    }

    /**
     * Returns a token's current permissions. Fails with {@link RpcException} if the token does not exist or has
     * expired.
     *
     * @param token the secret, empty for the anonymous token
     */
    public Reply<Permissions> of(String token) {
        Long disabled = disabledNanos;
        if (disabled != null && clock.nanoTime() - disabled < DISABLED_TTL.toNanos()) {
            return Reply.of(Permissions.UNLIMITED);
        }
        if (token.length() > MAX_TOKEN_LENGTH) {
            return Reply.failed(tooLong(token));
        }
        String secret = token.isEmpty() ? Builtin.ANONYMOUS_SECRET : token;
        long start = System.nanoTime();
        return inFlight.call(secret, () -> resolve(secret, MAX_ATTEMPTS)).map(permissions -> {
            observer.resolved(start);
            return permissions;
        });
    }

    /** Returns whether a token that is not cached gets access while no server responds. */
    public boolean allowsWhenDown() {
        return downPermissions.allows(Resource.AGENT, Access.READ, "");
    }

    static RpcException tooLong(String token) {
        return new RpcException(
                ErrorCode.TOKEN_NOT_FOUND,
                "ACL not found: the token has " + token.length() + " characters, the limit is " + MAX_TOKEN_LENGTH);
    }

    /** Whether any server has responded to a token lookup. */
    boolean hasResponse() {
        return responded;
    }

    private Reply<Permissions> resolve(String secret, int attempts) {
        return token(secret).then(this::permissions).otherwise(cause -> switch (cause) {
            // The servers are up, so the down policy would deny a valid token, or allow an invalid one.
            case AclUnavailableException busy when busy.code().isRateLimit() -> Reply.failed(RpcException.from(busy));
            case AclUnavailableException foreign
            when foreign.code() == ErrorCode.PERMISSION_DENIED -> Reply.of(foreignPermissions);
            case AclUnavailableException unavailable -> Reply.of(applyDownPolicy(cause));
            case RpcException rejection -> {
                tokens.remove(secret);
                yield isOutdated(rejection) && attempts > 1 ? resolve(secret, attempts - 1) : Reply.failed(rejection);
            }
            default -> Reply.failed(cause);
        });
    }

    /** Whether a server denied access to a policy or role that the token linked to a moment ago. */
    private static boolean isOutdated(RpcException rejection) {
        return rejection.code() == ErrorCode.PERMISSION_DENIED;
    }

    private Permissions applyDownPolicy(Throwable cause) {
        LOG.atError()
                .addKeyValue("error", "Error communicating with the ACL Datacenter: " + cause.getMessage())
                .log("Error resolving token");
        if (ErrorCode.of(cause) == ErrorCode.ACL_DISABLED) {
            disabledNanos = clock.nanoTime();
        }
        return downPermissions;
    }

    private Reply<ACLToken> token(String secret) {
        AclCache.Entry<ACLToken> entry = tokens.get(secret);
        ACLToken cached = entry == null ? null : entry.value();
        if (entry != null && cached != null && clock.nanoTime() - entry.receivedNanos() <= tokenTtl.toNanos()) {
            observer.cacheHit();
            return Reply.of(cached);
        }
        observer.cacheMiss();
        if (cached != null && downPolicy.refreshesAsynchronously()) {
            // Mark the entry as fresh so that concurrent callers do not fetch it too.
            tokens.put(secret, cached, clock.nanoTime());
            fetchToken(secret, cached).whenDone(outcome -> {});
            return Reply.of(cached);
        }
        return fetchToken(secret, downPolicy.usesExpiredEntries() ? cached : null);
    }

    /**
     * Fetches a token from a server.
     *
     * @param fallback the fallback if no server responds; {@code null} for none
     */
    private Reply<ACLToken> fetchToken(String secret, @Nullable ACLToken fallback) {
        Reply<ACLToken> fetched = calls.token(secret).otherwise(cause -> {
            if (cause instanceof AclUnavailableException && fallback != null) {
                return Reply.of(fallback);
            }
            responded |= !(cause instanceof AclUnavailableException);
            tokens.remove(secret);
            return Reply.failed(cause);
        });
        return fetched.map(token -> {
            responded = true;
            tokens.put(secret, token, clock.nanoTime());
            return token;
        });
    }

    @SuppressWarnings("ReferenceEquality") // EMPTY is a singleton
    private Reply<Permissions> permissions(ACLToken token) {
        if (PermissionsFactory.isExpired(token, Instant.ofEpochMilli(clock.wallMillis()))) {
            return Reply.failed(TokenResolver.unknown(token.secretId()));
        }
        AclLookup local = replicas.get();
        if (local.hasAll(token)) {
            return Reply.of(factory.of(local, token));
        }
        Reply<Permissions> fetched = roles.find(token, ids(token.roles()))
                .then(found -> policies.find(token, policyIds(token, found.values()))
                        .map(all -> factory.of(new ResolvedLinks(all, found), token)));
        return local == AclLookup.EMPTY
                ? fetched
                : fetched.otherwise(cause -> cause instanceof AclUnavailableException
                        ? Reply.of(factory.of(local, token)) // Objects missing locally may have been deleted.
                        : Reply.failed(cause));
    }

    private static Set<String> policyIds(ACLToken token, Collection<ACLRole> roles) {
        Set<String> ids = new LinkedHashSet<>(ids(token.policies()));
        roles.forEach(role -> ids.addAll(ids(role.policies())));
        return ids;
    }

    private static List<String> ids(@Nullable List<ACLLink> links) {
        return links == null ? List.of() : links.stream().map(ACLLink::id).toList();
    }

    /** The objects resolved for one token. */
    private record ResolvedLinks(Map<String, ACLPolicy> policies, Map<String, ACLRole> roles) implements AclLookup {

        @Override
        public @Nullable ACLPolicy policy(String id) {
            return policies.get(id);
        }

        @Override
        public @Nullable ACLRole role(String id) {
            return roles.get(id);
        }
    }
}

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
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.server.auth.AclLookup;
import dev.praetor.server.auth.GrantedRights;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.auth.TokenRights;
import dev.praetor.server.route.RpcException;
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
 * Asks servers what tokens allow, and believes their answers for the times of the configuration. When no server answers, {@code acl.down_policy} says what counts
 * (semantics.md 11.7). Client agents ask the servers of their datacenter, and servers without copies of tokens those of the primary one. Any thread.
 */
public final class RemoteRights {

    private static final Logger log = LoggerFactory.getLogger("agent.acl");

    /** Longer tokens are rejected without a request to a server. A secret ID has 36 characters. */
    static final int MAX_TOKEN_LENGTH = 4096;

    /** The accessor of a token that no server told of. */
    private static final String UNREACHABLE = "primary-dc-down";

    /** What servers without access control answer. */
    private static final String DISABLED = "ACL support disabled";

    private static final Duration UNTIL_ASKED_AGAIN = Duration.ofSeconds(30);

    /** So often a token is read again when its policies or roles turn out to be no longer its own. */
    private static final int ATTEMPTS = 5;

    private final Duration tokenTtl;
    private final DownPolicy down;
    private final Rights whenDown;
    private final AclCalls calls;
    private final Supplier<AclLookup> copies;
    private final RemoteObserver observer;
    private final Clock clock;
    private final GrantedRights granted;
    private final Remembered<ACLToken> tokens =
            new Remembered<>(token -> MsgpackWriter.sizeOf(token, ACLTokenCodec.INSTANCE));
    private final LinkedObjects<ACLRole> roles;
    private final LinkedObjects<ACLPolicy> policies;
    private final Together<Rights> questions = new Together<>();

    private volatile boolean answered;

    /** When servers said that they have no access control, in monotonic time; {@code null} for never. */
    private volatile @Nullable Long disabledNanos;

    /**
     * Knows nothing yet.
     *
     * @param calls ask a server and do not wait for one that is not there
     * @param copies the policies and roles that are known here, so that a server is asked for others only; {@link AclLookup#NOTHING} where none are kept
     */
    public RemoteRights(
            RemoteSettings settings, AclCalls calls, Supplier<AclLookup> copies, RemoteObserver observer, Clock clock) {
        this.tokenTtl = settings.times().token();
        this.down = DownPolicy.of(settings.downPolicy());
        this.whenDown = new Rights(down.authorizer(settings.allowByDefault()), UNREACHABLE);
        this.calls = calls;
        this.copies = copies;
        this.observer = observer;
        this.clock = clock;
        this.granted = new GrantedRights(calls.datacenter(), settings.allowByDefault());
        this.roles = new LinkedObjects<>(
                settings.times().role(), down, clock, ACLRoleCodec.INSTANCE, ACLRole::id, calls::roles);
        this.policies = new LinkedObjects<>(
                settings.times().policy(), down, clock, ACLPolicyCodec.INSTANCE, ACLPolicy::id, calls::policies);
    }

    /**
     * The rights of a token at this moment. Fails with {@link RpcException} when there is no such token, or no more.
     *
     * @param token the secret, empty for the anonymous token
     */
    public Reply<Rights> of(String token) {
        Long disabled = disabledNanos;
        if (disabled != null && clock.nanoTime() - disabled < UNTIL_ASKED_AGAIN.toNanos()) {
            return Reply.of(Rights.UNLIMITED);
        }
        if (token.length() > MAX_TOKEN_LENGTH) {
            return Reply.failed(tooLong(token));
        }
        String secret = token.isEmpty() ? Builtin.ANONYMOUS_SECRET : token;
        long start = System.nanoTime();
        return questions.ask(secret, () -> resolve(secret, ATTEMPTS)).map(rights -> {
            observer.resolved(start);
            return rights;
        });
    }

    static RpcException tooLong(String token) {
        return new RpcException(
                "ACL not found: the token has " + token.length() + " characters, the limit is " + MAX_TOKEN_LENGTH);
    }

    /** Whether permissions come from {@code acl.down_policy} because no server responded, and so say nothing about the token. */
    public static boolean isFallback(Rights rights) {
        return rights.accessorId().equals(UNREACHABLE);
    }

    /** Whether a server ever told of a token. */
    boolean hasAnswer() {
        return answered;
    }

    private Reply<Rights> resolve(String secret, int attempts) {
        return token(secret).then(this::rights).otherwise(cause -> switch (cause) {
            case UnansweredException silence -> Reply.of(unanswered(String.valueOf(silence.getMessage())));
            case RpcException refusal -> {
                tokens.forget(secret);
                yield isOutdated(refusal) && attempts > 1 ? resolve(secret, attempts - 1) : Reply.failed(refusal);
            }
            default -> Reply.failed(cause);
        });
    }

    /** Whether a server refused a token what belonged to it a moment ago. */
    private static boolean isOutdated(RpcException refusal) {
        return AclCalls.DENIED.equals(refusal.getMessage());
    }

    private Rights unanswered(String error) {
        log.atError()
                .addKeyValue("error", "Error communicating with the ACL Datacenter: " + error)
                .log("Error resolving token");
        if (error.contains(DISABLED)) {
            disabledNanos = clock.nanoTime();
        }
        return whenDown;
    }

    private Reply<ACLToken> token(String secret) {
        Remembered.Told<ACLToken> known = tokens.get(secret);
        ACLToken old = known == null ? null : known.value();
        if (known != null && old != null && clock.nanoTime() - known.toldNanos() <= tokenTtl.toNanos()) {
            observer.remembered();
            return Reply.of(old);
        }
        observer.asked();
        if (old != null && down.answersFirst()) {
            // Who asks meanwhile takes it for new, and asks no server.
            tokens.put(secret, old, clock.nanoTime());
            ask(secret, old).whenDone(outcome -> {});
            return Reply.of(old);
        }
        return ask(secret, down.keepsOld() ? old : null);
    }

    /**
     * Asks a server for a token.
     *
     * @param otherwise counts when none answers; {@code null} when nothing does
     */
    private Reply<ACLToken> ask(String secret, @Nullable ACLToken otherwise) {
        Reply<ACLToken> told = calls.token(secret).otherwise(cause -> {
            if (cause instanceof UnansweredException && otherwise != null) {
                return Reply.of(otherwise);
            }
            answered |= !(cause instanceof UnansweredException);
            tokens.forget(secret);
            return Reply.failed(cause);
        });
        return told.map(token -> {
            answered = true;
            tokens.put(secret, token, clock.nanoTime());
            return token;
        });
    }

    @SuppressWarnings("ReferenceEquality") // there is one object NOTHING
    private Reply<Rights> rights(ACLToken token) {
        if (GrantedRights.isExpired(token, Instant.ofEpochMilli(clock.wallMillis()))) {
            return Reply.failed(TokenRights.unknown(token.secretId()));
        }
        AclLookup here = copies.get();
        if (here.hasAll(token)) {
            return Reply.of(granted.of(here, token));
        }
        Reply<Rights> told = roles.find(token, ids(token.roles()))
                .then(found -> policies.find(token, policyIds(token, found.values()))
                        .map(all -> granted.of(new Found(all, found), token)));
        return here == AclLookup.NOTHING
                ? told
                : told.otherwise(cause -> cause instanceof UnansweredException
                        ? Reply.of(granted.of(here, token)) // What is missing here may as well have been removed.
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

    /** What was found for one token. */
    private record Found(Map<String, ACLPolicy> policies, Map<String, ACLRole> roles) implements AclLookup {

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

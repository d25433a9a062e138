package dev.praetor.server.auth;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.ServiceMethod;
import dev.praetor.server.route.TryAgainException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the services of a server with the rights of whoever asks. A read that waits gets new rights when those of its token change, and fails when the token
 * ends. Any thread.
 */
public final class GuardedCalls {

    private static final String EARLY = "it is not known yet what this token allows";

    private final TokenRights tokens;
    private final BooleanSupplier prepared;
    private final Set<Guarded> waiting = ConcurrentHashMap.newKeySet();

    /**
     * Makes it.
     *
     * @param prepared whether a leader has made the first tokens of this cluster, or the primary datacenter was asked for those of others; until then a token that
     *     is unknown may yet come
     */
    public GuardedCalls(TokenRights tokens, BooleanSupplier prepared) {
        this.tokens = tokens;
        this.prepared = prepared;
    }

    /**
     * The rights of who begins something now.
     *
     * @throws RpcException when there is no such token
     * @throws TryAgainException when it may yet come
     */
    public Rights rightsAtStart(String token) {
        try {
            return tokens.of(token);
        } catch (RpcException refused) {
            throw prepared.getAsBoolean() ? refused : new TryAgainException(String.valueOf(refused.getMessage()));
        }
    }

    /** Calls a service once, with the rights of a token; throws as {@link #rightsAtStart} does when that may yet come. */
    public <Q, R> Reply<Answer<R>> call(ServiceMethod<Q, R> service, Q request, String token) {
        Reply<Rights> asked = ask(token);
        if (asked != null) {
            return asked.then(rights -> call(service, request, rights));
        }
        Rights rights;
        try {
            rights = rightsAtStart(token);
        } catch (RpcException refused) {
            return Reply.failed(refused);
        }
        return call(service, request, rights);
    }

    private @Nullable Reply<Rights> ask(String token) {
        Reply<Rights> asked = tokens.ask(token);
        if (asked != null && !prepared.getAsBoolean()) {
            throw new TryAgainException(EARLY);
        }
        return asked;
    }

    /** Calls a service that needs no rights. */
    public <Q, R> Reply<Answer<R>> openCall(ServiceMethod<Q, R> service, Q request) {
        return call(service, request, Rights.UNLIMITED);
    }

    static <Q, R> Reply<Answer<R>> call(ServiceMethod<Q, R> service, Q request, Rights rights) {
        try {
            return service.call(request, rights);
        } catch (RpcException refused) {
            return Reply.failed(refused);
        }
    }

    /** Makes a read that may wait for a change; throws as {@link #call} does. */
    @SuppressWarnings("ReferenceEquality") // there is one object OFF
    public <Q, R> Reply<Answer<R>> waitingRead(ServiceMethod<Q, R> service, Q request, String token) {
        if (tokens == TokenRights.OFF) {
            return call(service, request, Rights.UNLIMITED);
        }
        Reply<Rights> asked = ask(token);
        GuardedRead<Q, R> read = new GuardedRead<>(this, service, request, token);
        return asked == null ? read.start() : asked.then(_ -> read.start());
    }

    /**
     * The rights of a token for something that goes on under them; throws as {@link #rightsAtStart} does.
     *
     * @param end is told when they change, which may be before this returns
     */
    @SuppressWarnings("ReferenceEquality") // there is one object OFF
    public HeldRights hold(String token, HeldRights.End end) {
        HeldRights held = new HeldRights(this, token, rightsAtStart(token), end);
        if (tokens != TokenRights.OFF) {
            waiting.add(held);
            // They may have changed before anybody could tell.
            held.look();
        }
        return held;
    }

    /** Tokens, policies or roles changed: looks at the rights of all reads that wait. */
    public void rightsChanged() {
        List.copyOf(waiting).forEach(Guarded::look);
    }

    /** Resolves a token again if another server has to be asked for that; {@code null} if {@link #rights} is already current. */
    @Nullable
    Reply<Rights> refresh(String token) {
        return tokens.ask(token);
    }

    Rights rights(String token) {
        return tokens.of(token);
    }

    void add(Guarded read) {
        waiting.add(read);
    }

    void remove(Guarded read) {
        waiting.remove(read);
    }
}

package dev.praetor.rpc.delivery;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.protocol.AllMethods;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.select.Destination;
import dev.praetor.rpc.select.Rejection;
import dev.praetor.rpc.select.SentCall;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Forwards RPCs to the leader, to a client agent's server or to another datacenter (wire-rpc.md 4.1). Thread-safe. */
public final class ServerClient {

    private static final String CALL_ERROR_PREFIX = ErrorMessages.FORWARDED;
    private static final String ABANDONED = "timed out, because the server stopped responding";
    private static final String CONNECT_ERROR_PREFIX = "rpc error getting client: ";

    /** The wait time of a repeated blocking query that has none left. Zero would select the default. */
    private static final Duration MIN_WAIT = Duration.ofMillis(1);

    /**
     * A blocking query that loses its connection after this time starts over, instead of using up its retries. One that
     * finds no server or no leader must fail, because that error makes a lock holder step down.
     */
    private static final Duration ESTABLISHED = Duration.ofSeconds(1);

    /** The selector remembers the datacenters of rejected calls, and clients choose those names. */
    private static final int MAX_DATACENTER_LENGTH = 256;

    private final CallClient client;
    private final Destination destination;
    private final CallTimes times;
    private final Clock clock;
    private final Predicate<String> isWithheld;
    private final DecodedResponseCache replies;

    public ServerClient(CallClient client, Destination destination, CallTimes times, Clock clock) {
        this(client, destination, times, clock, _ -> false, new DecodedResponseCache());
    }

    /**
     * Returns a factory of clients that share one response cache, so that its size does not grow with their number.
     *
     * @param isWithheld selects the tokens to remove from requests
     */
    public static Function<Destination, ServerClient> sharingCache(
            CallClient client, CallTimes times, Clock clock, Predicate<String> isWithheld) {
        DecodedResponseCache shared = new DecodedResponseCache();
        return destination -> new ServerClient(client, destination, times, clock, isWithheld, shared);
    }

    private ServerClient(
            CallClient client,
            Destination destination,
            CallTimes times,
            Clock clock,
            Predicate<String> isWithheld,
            DecodedResponseCache replies) {
        this.replies = replies;
        this.isWithheld = isWithheld;
        this.client = new NamedPortsFallback(client);
        this.destination = destination;
        this.times = times;
        this.clock = clock;
    }

    /** Converts the error of a call that its destination has given up on. */
    static <T> Reply<T> abandoned(Throwable cause) {
        return Reply.failed(
                cause instanceof CallFailedException failed ? new RpcException(failed.prefixedMessage()) : cause);
    }

    /**
     * Sends an RPC to the current server.
     *
     * @param router starts the RPC over if it is repeatable and the destination moves it
     * @return fails with {@link TryAgainException} if the RPC can be retried, otherwise with {@link RpcException}
     */
    public <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, Caller caller, Router router) {
        Function<Q, Reply<RpcResponse<R>>> repeat = remaining -> router.call(method, remaining, caller);
        if (hasTicket(method, caller)) {
            // Only the ticket's issuer repeats a write, because it must know about every unknown outcome.
            return callOr(method, request, caller, _ -> Reply.failed(unknown(ABANDONED)));
        }
        return callOr(method, request, caller, method.routing().repeatable() ? repeat : null);
    }

    private static boolean hasTicket(Method<?, ?> method, Caller caller) {
        return caller.ticket() != null && method.routing().ticketed();
    }

    private static RpcException unknown(@Nullable String reason) {
        return new RpcException(ErrorCode.OUTCOME_UNKNOWN, CALL_ERROR_PREFIX + ErrorMessages.OUTCOME_UNKNOWN + reason);
    }

    /**
     * Like {@link #call}, with any reaction to a move.
     *
     * @param onMove gets the request, with the time that a blocking query has left
     */
    public <Q, R> Reply<RpcResponse<R>> callOr(
            Method<Q, R> method, Q request, Caller caller, @Nullable Function<Q, Reply<RpcResponse<R>>> onMove) {
        ServerAddress server;
        try {
            server = destination.server();
        } catch (TryAgainException | RpcException unsent) {
            return Reply.failed(unsent);
        }
        return callOrMove(server, method, request, caller, onMove, Rejection.MAX_MOVES);
    }

    /** Sends an RPC to one server, and then to a substitute if the error describes that server. */
    private <Q, R> Reply<RpcResponse<R>> callOrMove(
            ServerAddress server,
            Method<Q, R> method,
            Q request,
            Caller caller,
            @Nullable Function<Q, Reply<RpcResponse<R>>> onMove,
            int movesLeft) {
        long sentAt = clock.nanoTime();
        return callAt(server, method, request, caller, onMove, sentAt).otherwise(cause -> {
            if (!(cause instanceof MovableCallException rejected)) {
                return abandoned(cause);
            }
            Routing<Q> routing = method.routing();
            String remote = routing.targets(server.datacenter(), request)
                    ? ""
                    : routing.datacenter().apply(request);
            if (movesLeft == 0 || remote.length() > MAX_DATACENTER_LENGTH) {
                return Reply.failed(rejected.error);
            }
            return destination
                    .substitute(server, new Rejection(rejected.obstacle, remote))
                    .then(other -> other.isEmpty()
                            ? Reply.failed(rejected.error)
                            : callOrMove(
                                            other.get(),
                                            method,
                                            remainderOf(method, request, sentAt),
                                            caller,
                                            onMove,
                                            movesLeft - 1)
                                    .otherwise(second -> Reply.failed(afterMove(rejected.error, second))));
        });
    }

    /** A lost substitute is no outage. If the retries end here, a rate limit must not turn into the down policy. */
    private static Throwable afterMove(RuntimeException first, Throwable second) {
        return second instanceof TryAgainException
                ? new TryAgainException(ErrorCode.of(first), String.valueOf(first.getMessage()))
                : second;
    }

    /** Shortens a blocking query's wait time, or the repeated query could outlast its caller's timeout. */
    private <Q> Q remainderOf(Method<Q, ?> method, Q request, long sentAt) {
        QueryOptions options = method.routing().optionsOf(request);
        if (options == null || options.minQueryIndex() == 0) {
            return request;
        }
        Duration left = times.waitOf(options).minusNanos(clock.nanoTime() - sentAt);
        return CallBodies.withWait(request, method.requestCodec(), Collections.max(List.of(left, MIN_WAIT)));
    }

    private <Q, R> Reply<RpcResponse<R>> callAt(
            ServerAddress server,
            Method<Q, R> method,
            Q request,
            Caller caller,
            @Nullable Function<Q, Reply<RpcResponse<R>>> onMove,
            long sentAt) {
        byte[] body;
        try {
            Function<? super Q, String> token = method.routing().token();
            body = token != null && isWithheld.test(token.apply(request))
                    ? CallBodies.encodeWithoutToken(request, method.requestCodec())
                    : CallBodies.encode(request, method.requestCodec());
        } catch (TryAgainException | RpcException | MemoryLimitException unsent) {
            return Reply.failed(unsent);
        }
        Routing<Q> routing = method.routing();
        QueryOptions options = routing.optionsOf(request);
        Reply<RpcResponse<R>> reply =
                send(server, method, body, options == null ? caller : Caller.SELF, times.of(options));
        String datacenter = routing.datacenter().apply(request);
        boolean viaLeader = routing.kind() == Routing.Kind.LEADER
                && !routing.acceptsStale(request)
                && (datacenter.isEmpty() || datacenter.equals(server.datacenter()));
        if (onMove == null) {
            return destination.track(server, new SentCall<>(reply, false, viaLeader, null));
        }
        if (options == null || options.minQueryIndex() == 0) {
            return destination.track(server, new SentCall<>(reply, false, viaLeader, () -> onMove.apply(request)));
        }
        Supplier<Duration> waited = () -> Duration.ofNanos(clock.nanoTime() - sentAt);
        Duration wait = times.waitOf(options);
        Supplier<Reply<RpcResponse<R>>> resume = () -> onMove.apply(remainderOf(method, request, sentAt));
        return destination
                .track(server, new SentCall<>(reply, true, viaLeader, resume))
                .otherwise(cause -> cause instanceof TryAgainException again
                                && again.isInterrupted()
                                && waited.get().compareTo(ESTABLISHED) >= 0
                                && waited.get().compareTo(wait) < 0
                        ? resume.get()
                        : Reply.failed(cause));
    }

    private <R> Reply<RpcResponse<R>> send(
            ServerAddress server, Method<?, R> method, byte[] body, Caller caller, Duration timeout) {
        Ticket ticket = caller.ticket();
        boolean ticketed = hasTicket(method, caller);
        Reply<byte[]> sent = client.callFor(
                caller.client(),
                server,
                ticketed ? AllMethods.TICKETED + method.name() : method.name(),
                ticket == null ? body : TicketEnvelope.wrap(ticket, body),
                timeout);
        PendingReply<RpcResponse<R>> response = new PendingReply<>(sent::cancel);
        sent.whenDone(outcome -> {
            if (outcome instanceof Outcome.Failure<byte[]>(MemoryLimitException full)) {
                response.fail(unreceived(method, ticketed, full));
                return;
            }
            Outcome<RpcResponse<R>> result =
                    ticketed && outcome instanceof Outcome.Failure<byte[]>(CallFailedException failed) && failed.sent()
                            ? new Outcome.Failure<>(unknown(failed.getMessage()))
                            : toOutcome(method, outcome);
            if (outcome instanceof Outcome.Failure<byte[]>(Throwable cause)
                    && !(cause instanceof RemoteException rejected
                            && rejected.code() != ErrorCode.NO_LEADER
                            && rejected.code() != ErrorCode.TOKEN_UNVERIFIED)) {
                destination.failed(server, method.name(), String.valueOf(cause.getMessage()));
                if (cause instanceof CallFailedException failed && !failed.connected()) {
                    destination.dialFailed(server);
                }
            }
            response.complete(result);
        });
        return response;
    }

    private <R> Outcome<RpcResponse<R>> toOutcome(Method<?, R> method, Outcome<byte[]> outcome) {
        return switch (outcome) {
            case Outcome.Success<byte[]>(byte[] body) -> decode(method, body);
            case Outcome.Failure<byte[]>(Throwable cause) -> new Outcome.Failure<>(failure(method, cause));
        };
    }

    private <R> Outcome<RpcResponse<R>> decode(Method<?, R> method, byte[] body) {
        try {
            return new Outcome.Success<>(replies.read(method, body));
        } catch (MsgpackException malformed) {
            return new Outcome.Failure<>(new RpcException(CALL_ERROR_PREFIX + malformed.getMessage()));
        } catch (MemoryLimitException tooLarge) {
            return new Outcome.Failure<>(tooLarge);
        }
    }

    /**
     * Returns the error for a response that this agent has no memory for. The server is not at fault, and a read is not
     * repeated. A write has been executed, so its error must not look like a rejection.
     */
    private static RuntimeException unreceived(Method<?, ?> method, boolean ticketed, MemoryLimitException full) {
        if (ticketed && full.isTemporary()) {
            return unknown(full.getMessage());
        }
        return method.routing().repeatable()
                ? full
                : new RpcException(CALL_ERROR_PREFIX + "the request may have been applied: " + full.getMessage());
    }

    private RuntimeException failure(Method<?, ?> method, Throwable cause) {
        return switch (cause) {
            case RemoteException rejected ->
                MovableCallException.wrapIfMovable(remoteError(method, rejected), rejected, method);
            case CallFailedException failed
            when !failed.sent() -> new TryAgainException(CONNECT_ERROR_PREFIX + failed.getMessage());
            case CallFailedException failed
            when method.routing().repeatable() ->
                TryAgainException.interrupted(CALL_ERROR_PREFIX + failed.getMessage());
            default -> new RpcException(CALL_ERROR_PREFIX + cause.getMessage());
        };
    }

    /** A "no leader" error is retryable, because the server did nothing. */
    private static RuntimeException remoteError(Method<?, ?> method, RemoteException error) {
        String message = String.valueOf(error.getMessage());
        if (error.code() == ErrorCode.NO_LEADER) {
            // As in Consul, the plain error reads the same on every agent.
            return ErrorMessages.isPlainNoLeader(message)
                    ? new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER)
                    : new TryAgainException(error.code(), CALL_ERROR_PREFIX + message);
        }
        // Consul sends this request over gRPC, which adds no error prefix.
        return new RpcException(
                error.code(), method.equals(OperatorMethods.TRANSFER_LEADER) ? message : CALL_ERROR_PREFIX + message);
    }
}

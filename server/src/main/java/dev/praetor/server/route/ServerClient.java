package dev.praetor.server.route;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.history.WriteOrigin;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;

/** Forwards RPCs from a server to the leader, or from a client agent to any server (wire-rpc.md 4.1). Thread-safe. */
public final class ServerClient {

    /** Selects the server to send RPCs to. Thread-safe. */
    @FunctionalInterface
    public interface Destination {

        /**
         * Returns the server to use.
         *
         * @throws TryAgainException if none is available yet
         * @throws RpcException if there is none
         */
        ServerAddress server();

        /**
         * Changes when the open connections to {@link #server} should get no new calls. The address alone does not show
         * that, because a load balancer leads each connection to another server.
         */
        default long generation() {
            return 0;
        }

        /** Called when an RPC to a server fails. */
        default void failed(ServerAddress server, String method, String reason) {}

        /**
         * Called in addition to {@link #failed} if the server did not respond or had no leader. Any other error, such
         * as a denial, is the response of a working cluster.
         */
        default void unavailable() {}
    }

    private static final String CALL_ERROR_PREFIX = ErrorMessages.FORWARDED;
    private static final String CONNECT_ERROR_PREFIX = "rpc error getting client: ";

    private final CallClient client;
    private final Destination destination;
    private final DecodedResponseCache replies = new DecodedResponseCache();

    public ServerClient(CallClient client, Destination destination) {
        this.client = new NamedPortsFallback(client);
        this.destination = destination;
    }

    /**
     * Sends an RPC without retrying.
     *
     * @param idempotent whether the RPC has no side effects, so that it can be retried even if the server received it
     * @param timeout the time allowed for the response
     * @return fails with {@link TryAgainException} if the RPC can be retried, otherwise with {@link RpcException}
     */
    <Q, R> Reply<RpcResponse<R>> call(Method<Q, R> method, Q request, boolean idempotent, Duration timeout) {
        return call(method, request, idempotent, timeout, Caller.SELF);
    }

    /** Like the other {@code call}, but a write carries the address of the caller's client. */
    <Q, R> Reply<RpcResponse<R>> call(
            Method<Q, R> method, Q request, boolean idempotent, Duration timeout, Caller caller) {
        ServerAddress server;
        byte[] body;
        try {
            server = destination.server();
            body = CallBodies.encode(request, method.requestCodec());
        } catch (TryAgainException | RpcException | MemoryLimitException unsent) {
            return Reply.failed(unsent);
        }
        Reply<byte[]> sent = client.callFor(
                idempotent ? WriteOrigin.UNKNOWN : caller.client(), server, method.name(), body, timeout);
        PendingReply<RpcResponse<R>> response = new PendingReply<>(sent::cancel);
        sent.whenDone(outcome -> {
            Outcome<RpcResponse<R>> result = toOutcome(method, outcome, idempotent);
            if (result instanceof Outcome.Failure<RpcResponse<R>>(Throwable cause)) {
                destination.failed(server, method.name(), String.valueOf(cause.getMessage()));
            }
            if (outcome instanceof Outcome.Failure<byte[]>(Throwable cause)
                    && !(cause instanceof RemoteException rejected && rejected.code() != ErrorCode.NO_LEADER)) {
                destination.unavailable();
            }
            response.complete(result);
        });
        return response;
    }

    private <R> Outcome<RpcResponse<R>> toOutcome(Method<?, R> method, Outcome<byte[]> outcome, boolean idempotent) {
        return switch (outcome) {
            case Outcome.Success<byte[]>(byte[] body) -> decode(method, body);
            case Outcome.Failure<byte[]>(Throwable cause) -> new Outcome.Failure<>(failure(method, cause, idempotent));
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

    private static RuntimeException failure(Method<?, ?> method, Throwable cause, boolean idempotent) {
        return switch (cause) {
            case RemoteException rejected -> remoteError(method, rejected);
            case CallFailedException failed
            when !failed.sent() -> new TryAgainException(CONNECT_ERROR_PREFIX + failed.getMessage());
            case CallFailedException failed
            when idempotent -> new TryAgainException(CALL_ERROR_PREFIX + failed.getMessage());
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

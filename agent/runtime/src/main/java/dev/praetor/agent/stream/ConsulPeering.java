package dev.praetor.agent.stream;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.http2.ClientConnection;
import dev.praetor.grpc.peering.PeeringCall;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Encodings;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.client.Dialer;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.select.Destination;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sends peering calls to Consul's servers, which serve these methods only over gRPC. Thread-safe. */
public final class ConsulPeering implements AutoCloseable {

    private final BooleanSupplier consulServers;
    private final ServerStreams streams;
    private final CallTimes times;
    private final Timers timers;

    /** @param consulServers whether the datacenter's servers currently run Consul */
    public ConsulPeering(
            BooleanSupplier consulServers, Dialer dialer, Destination servers, CallTimes times, Timers timers) {
        this.consulServers = consulServers;
        this.streams = new ServerStreams(dialer, servers);
        this.times = times;
        this.timers = timers;
    }

    /** Returns {@code null}, and sends nothing, unless this is such a call. */
    public <Q, R> @Nullable Reply<RpcResponse<R>> tryCall(Method<Q, R> method, Q request) {
        PeeringCall<R> call = PeeringCall.of(method, request);
        return call == null || !consulServers.getAsBoolean()
                ? null
                : send(call, times.of(method.routing().optionsOf(request)));
    }

    private <R> Reply<RpcResponse<R>> send(PeeringCall<R> call, Duration timeout) {
        // Anything else could not be sent as a header, and is no token.
        if (!call.metadata().values().stream().allMatch(ConsulPeering::isPrintableAscii)) {
            return Reply.failed(new RpcException(ErrorCode.TOKEN_NOT_FOUND, "ACL not found"));
        }
        PendingReply<RpcResponse<R>> result = new PendingReply<>();
        ClientConnection.CallHandle handle =
                streams.call(call.method(), call.metadata(), call.request(), new Collector<>(call, result));
        Timers.Timeout deadline = timers.schedule(
                timeout,
                () -> result.fail(new RpcException("the server did not respond within " + GoDuration.format(timeout))));
        Runnable release = () -> {
            deadline.cancel();
            handle.cancel();
        };
        PendingReply<RpcResponse<R>> reply = new PendingReply<>(release);
        result.whenDone(outcome -> {
            release.run();
            reply.complete(outcome);
        });
        return reply;
    }

    private static boolean isPrintableAscii(String value) {
        return value.chars().allMatch(each -> each >= ' ' && each <= '~');
    }

    @Override
    public void close() {
        streams.close();
    }

    /** Collects a unary response. Confined to the connection's event loop. */
    private static final class Collector<R> implements ResponseListener {

        private final PeeringCall<R> call;
        private final PendingReply<RpcResponse<R>> result;
        private Map<String, String> headers = Map.of();
        private byte @Nullable [] response;

        Collector(PeeringCall<R> call, PendingReply<RpcResponse<R>> result) {
            this.call = call;
            this.result = result;
        }

        @Override
        public void metadata(Map<String, String> received) {
            headers = received;
        }

        @Override
        public void message(byte[] message) {
            response = message;
        }

        @Override
        public void ended(Status status) {
            if (status.code() == Status.Code.UNIMPLEMENTED) {
                // Callers recognize this error, and do without peering.
                result.fail(new RpcException(ErrorCode.UNKNOWN_METHOD, "rpc: can't find method " + call.method()));
            } else if (status.code() != Status.Code.OK) {
                result.fail(RpcException.received(status.message()));
            } else if (response == null) {
                result.fail(new RpcException("the server sent no response to " + call.method()));
            } else {
                decode(response);
            }
        }

        private void decode(byte[] message) {
            try {
                result.succeed(new RpcResponse<>(call.response(message, headers), Encodings.NONE));
            } catch (BadMessageException malformed) {
                result.fail(new RpcException("invalid response to " + call.method() + ": " + malformed.getMessage()));
            }
        }
    }
}

package dev.praetor.migration.standby;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.route.CallTimes;
import org.jspecify.annotations.Nullable;

/** Sends encoded RPCs to Consul, and passes its responses and errors on unchanged. Thread-safe. */
record ConsulCalls(CallClient client, ConsulLeader leader, CallTimes times) {
    /** Throws or fails with {@link TryAgainException} if the call may be sent again. */
    Reply<byte[]> call(String method, byte[] body, CallKind kind, @Nullable QueryOptions options) {
        ServerAddress server = leader.serverFor(kind);
        return client.call(server, method, body, times.of(options))
                .otherwise(cause -> Reply.failed(failure(server, kind, cause)));
    }

    private RuntimeException failure(ServerAddress server, CallKind kind, Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof CallFailedException failed) {
            leader.failed(server);
            return failed.sent() && kind == CallKind.WRITE
                    ? new RpcException(ErrorMessages.FORWARDED + message)
                    : new TryAgainException(ErrorMessages.FORWARDED + message);
        }
        return ErrorCode.of(cause) == ErrorCode.NO_LEADER
                ? new TryAgainException(ErrorCode.NO_LEADER, message)
                : RpcException.from(cause);
    }
}

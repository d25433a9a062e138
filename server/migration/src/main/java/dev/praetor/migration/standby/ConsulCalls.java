package dev.praetor.migration.standby;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallTimes;
import dev.praetor.rpc.delivery.NamedPortsFallback;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Sends encoded RPCs to Consul, and passes its responses and errors on unchanged. Thread-safe. */
final class ConsulCalls {
    /** Each call without a client certificate has its own connection, and Consul limits those per address. */
    static final int MAX_INSECURE_CALLS = 16;

    private final CallClient client;
    private final ConsulLeader leader;
    private final CallTimes times;
    private final Semaphore insecureCalls = new Semaphore(MAX_INSECURE_CALLS);

    ConsulCalls(CallClient client, ConsulLeader leader, CallTimes times) {
        this.client = new NamedPortsFallback(client);
        this.leader = leader;
        this.times = times;
    }

    /**
     * Throws or fails with {@link TryAgainException} if the call may be sent again.
     *
     * @param origin null for this server's own agent
     */
    Reply<byte[]> call(
            String method, byte[] body, CallKind kind, @Nullable QueryOptions options, @Nullable CallOrigin origin) {
        ServerAddress server = serverFor(method, kind, origin);
        Reply<byte[]> response = CallOrigin.isInsecureMethod(method)
                ? callInsecure(server, method, body)
                : client.call(server, method, body, times.of(options));
        return response.otherwise(cause -> Reply.failed(failure(server, kind, cause)));
    }

    /** Token lookups prefer the leader, because a follower may lack a new token and agents cache that result. */
    ServerAddress serverFor(String method, CallKind kind, @Nullable CallOrigin origin) {
        try {
            return leader.serverFor(method.startsWith("ACL.") ? CallKind.READ : kind, origin);
        } catch (TryAgainException noLeader) {
            return leader.serverFor(kind, origin);
        }
    }

    private Reply<byte[]> callInsecure(ServerAddress server, String method, byte[] body) {
        if (!insecureCalls.tryAcquire()) {
            throw new TryAgainException("this standby is already relaying " + MAX_INSECURE_CALLS
                    + " certificate requests; try again later");
        }
        // The call is not canceled with the reply, so that it always returns its permit.
        PendingReply<byte[]> response = new PendingReply<>();
        client.call(server, method, body, times.of(null)).whenDone(outcome -> {
            insecureCalls.release();
            response.complete(outcome);
        });
        return response;
    }

    private RuntimeException failure(ServerAddress server, CallKind kind, Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof CallFailedException failed) {
            leader.failed(server);
            return failed.sent() && kind == CallKind.WRITE
                    ? new RpcException(ErrorMessages.FORWARDED + message)
                    : new TryAgainException(ErrorMessages.FORWARDED + message);
        }
        if (ErrorCode.of(cause) != ErrorCode.NO_LEADER) {
            return RpcException.from(cause);
        }
        if (kind == CallKind.STALE_READ) {
            // The server has restarted, and another one may still have the state.
            leader.failed(server);
        }
        return new TryAgainException(ErrorCode.NO_LEADER, message);
    }
}

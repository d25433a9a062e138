package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Sends JRaft's outbound requests over a {@link RaftTransport}. Thread-safe. */
final class TransportClient implements RpcClient {

    private volatile @Nullable TransportOptions options;

    @Override
    public boolean init(RpcOptions rpcOptions) {
        options = (TransportOptions) rpcOptions;
        return true;
    }

    @Override
    public void shutdown() {}

    private TransportOptions options() {
        TransportOptions current = options;
        if (current == null) {
            throw new IllegalStateException("not initialized");
        }
        return current;
    }

    /**
     * Never connects to the local member. A leader that demotes itself keeps leading until the change commits, and must
     * not follow itself.
     */
    @Override
    public boolean checkConnection(Endpoint endpoint) {
        String to = Peers.memberId(endpoint);
        boolean connected = !to.equals(options().memberId())
                && options().transport().connected(options().memberId(), to);
        if (!connected) {
            options().followers().reportProblem();
        }
        return connected;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return checkConnection(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        options().transport().disconnect(options().memberId(), Peers.memberId(endpoint));
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicatorGroup) {
        // JRaft retries disconnected members on every heartbeat.
    }

    /**
     * JRaft pings a member before replicating to it, while holding the node's lock. Respond from local state to avoid
     * blocking.
     */
    private Object ping(Endpoint endpoint) throws RemotingException {
        if (checkConnection(endpoint)) {
            return ErrorResponse.newBuilder().setErrorCode(0).build();
        }
        throw new RemotingException("no connection to " + Peers.memberId(endpoint));
    }

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws InterruptedException, RemotingException {
        if (request instanceof PingRequest) {
            return ping(endpoint);
        }
        CompletableFuture<Object> result = new CompletableFuture<>();
        invokeAsync(
                endpoint,
                request,
                context,
                (response, failure) -> {
                    if (failure == null) {
                        result.complete(response);
                    } else {
                        result.completeExceptionally(failure);
                    }
                },
                timeoutMillis);
        try {
            return result.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw new RemotingException(String.valueOf(failed.getCause()), failed.getCause());
        } catch (TimeoutException late) {
            throw new InvokeTimeoutException(late);
        }
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis) {
        Message message = (Message) request;
        RaftMessage kind = RaftMessage.of(message);
        String to = Peers.memberId(endpoint);
        AppendEntriesRequest entries =
                message instanceof AppendEntriesRequest append && append.getEntriesCount() > 0 ? append : null;
        boolean current = entries != null && hasNewestEntries(entries);
        if (!current && kind != RaftMessage.HEARTBEAT) {
            options().followers().reportProblem();
        }
        RaftTransport.ResponseCallback responseCallback = new RaftTransport.ResponseCallback() {
            @Override
            public void received(byte[] response) {
                if (complete(callback, kind, response, current) && entries != null) {
                    options().notices().acknowledged(to, entries);
                }
            }

            @Override
            public void failed(String reason, boolean timedOut) {
                options().followers().reportProblem();
                run(callback, null, timedOut ? new InvokeTimeoutException(reason) : new RemotingException(reason));
            }
        };
        if (message instanceof AppendEntriesRequest append && kind == RaftMessage.APPEND) {
            if (hasStub(append)) {
                // JRaft retries after a heartbeat interval, and sends the snapshot once that has replaced the entry.
                responseCallback.failed("an entry of this server's Raft log is unreadable", false);
                return;
            }
            options().transport().appending(to, append.getEntriesCount());
        }
        if (entries != null) {
            options().notices().sending(to, entries);
        }
        options()
                .transport()
                .send(
                        options().memberId(),
                        to,
                        kind,
                        message.toByteArray(),
                        Duration.ofMillis(timeoutMillis + options().allowanceMillis()),
                        responseCallback);
    }

    /** The log returns an entry without a type in place of one that it cannot read. */
    private static boolean hasStub(AppendEntriesRequest request) {
        return request.getEntriesList().stream().anyMatch(entry -> entry.getType() == EntryType.ENTRY_TYPE_UNKNOWN);
    }

    private static boolean hasNewestEntries(AppendEntriesRequest request) {
        return request.getPrevLogIndex() + request.getEntriesCount() >= request.getCommittedIndex();
    }

    /**
     * Passes on a response. The usual one, a healthy follower's acknowledgment, commits entries on this thread. JRaft
     * restores the order of responses that take different threads.
     *
     * @return whether the response acknowledges an AppendEntries request
     */
    private boolean complete(InvokeCallback callback, RaftMessage kind, byte[] response, boolean current) {
        FollowerHealth followers = options().followers();
        try {
            Message result = ResponseEncoding.decode(kind, response);
            boolean acknowledged = result instanceof AppendEntriesResponse append && append.getSuccess();
            if (!acknowledged) {
                followers.reportProblem();
            }
            if (acknowledged && current && followers.isHealthy()) {
                callback.complete(result, null);
            } else {
                run(callback, result, null);
            }
            return acknowledged;
        } catch (InvalidProtocolBufferException damaged) {
            followers.reportProblem();
            run(callback, null, new RemotingException("malformed response to " + kind, damaged));
            return false;
        }
    }

    private static void run(InvokeCallback callback, @Nullable Object result, @Nullable Throwable failure) {
        Executor executor = callback.executor();
        if (executor == null) {
            callback.complete(result, failure);
            return;
        }
        try {
            executor.execute(() -> callback.complete(result, failure));
        } catch (RejectedExecutionException stopped) {
            // JRaft is shutting down and no longer waits for the result.
        }
    }
}

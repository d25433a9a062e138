package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.error.ErrorMessages;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.route.CallTimes;
import dev.praetor.server.route.DatacenterCalls;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends RPCs to servers in other datacenters. As in Consul, there are no retries: the caller sees the first failure.
 * Thread-safe.
 */
public final class DatacenterClient implements DatacenterCalls {

    private final Datacenters datacenters;
    private final PeerClient client;
    private final CallTimes times;
    private final Predicate<String> isLocal;

    /**
     * @param times the RPC timeouts
     * @param isLocal whether a token is local to this datacenter; such tokens are stripped from forwarded requests
     */
    public DatacenterClient(Datacenters datacenters, PeerClient client, CallTimes times, Predicate<String> isLocal) {
        this.datacenters = datacenters;
        this.client = client;
        this.times = times;
        this.isLocal = isLocal;
    }

    @Override
    public List<String> names() {
        return datacenters.names();
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request) {
        return call(datacenter, method, request, Caller.SELF);
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request, Caller caller) {
        ServerAddress server;
        try {
            server = datacenters.server(datacenter);
        } catch (RpcException unreachable) {
            return Reply.failed(unreachable);
        }
        Function<? super Q, String> token = method.routing().token();
        Duration timeout = times.of(method.routing().optionsOf(request));
        Reply<RpcResponse<R>> response = client.forward(
                server, method, request, timeout, caller, token != null && isLocal.test(token.apply(request)));
        return response.otherwise(cause -> {
            if (cause instanceof CallFailedException failed) {
                datacenters.failed(server);
                return Reply.failed(new RpcException(failed.prefixedMessage()));
            }
            if (ErrorCode.of(cause) == ErrorCode.NO_LEADER) {
                datacenters.failed(server);
            }
            return Reply.failed(RpcException.prefixed(ErrorMessages.FORWARDED, cause));
        });
    }
}

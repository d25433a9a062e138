package dev.praetor.server.wan;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.route.DatacenterCalls;
import java.util.List;

/** The RPC client of a server that knows no other datacenters. */
record NoRemoteDatacenters() implements DatacenterCalls {

    @Override
    public List<String> names() {
        return List.of();
    }

    @Override
    public <Q, R> Reply<RpcResponse<R>> call(String datacenter, Method<Q, R> method, Q request) {
        return Reply.failed(new RpcException(ErrorCode.NO_PATH_TO_DATACENTER, NO_PATH));
    }
}

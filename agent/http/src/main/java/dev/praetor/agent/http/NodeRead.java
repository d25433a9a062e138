package dev.praetor.agent.http;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.util.function.BiFunction;

/**
 * Reads the services or checks of the node named in the path.
 *
 * @param method the RPC method to call
 * @param response builds the response from the result
 */
public record NodeRead<R>(
        Api api, Method<NodeSpecificRequest, R> method, BiFunction<RpcResponse<R>, QueryOptions, Response> response)
        implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        QueryOptions options = common.options(request);
        String node = request.requiredArgument("Missing node name");
        boolean merge = request.parameters().has("merge-central-config");
        NodeSpecificRequest rpcRequest = new NodeSpecificRequest(common.datacenter(request), node, "", merge, options);
        return QueryMetaHeaders.onFailure(
                api.call(method, rpcRequest, request).map(result -> response.apply(result, options)));
    }
}

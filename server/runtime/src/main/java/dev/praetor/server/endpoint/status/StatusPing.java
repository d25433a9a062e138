package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;

/** Returns an empty response, to show that this server is reachable. */
public final class StatusPing implements ServiceMethod<Nothing, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(Nothing request, Permissions permissions) {
        return Reply.of(Responses.unshared(Nothing.INSTANCE));
    }
}

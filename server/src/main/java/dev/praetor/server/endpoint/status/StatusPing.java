package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Returns an empty response, to show that this server is reachable. */
public final class StatusPing implements ServiceMethod<Nothing, Nothing> {

    @Override
    public Reply<RpcResponse<Nothing>> call(Nothing request, Permissions rights) {
        return Reply.of(Answers.own(Nothing.INSTANCE));
    }
}

package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.auth.TokenRights;
import dev.praetor.server.route.RpcException;

/** Resolves tokens on the in-process server. */
public record ServerRights(TokenRights server) implements LocalRights {

    @Override
    public Reply<Rights> of(String token) {
        Reply<Rights> asked = server.ask(token);
        if (asked != null) {
            return asked;
        }
        try {
            return Reply.of(server.of(token));
        } catch (RpcException refused) {
            return Reply.failed(refused);
        }
    }
}

package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.auth.TokenResolver;
import dev.praetor.server.route.RpcException;

/** Resolves tokens on the in-process server. */
public record ServerPermissions(TokenResolver server) implements LocalPermissions {

    @Override
    public Reply<Permissions> of(String token) {
        Reply<Permissions> asked = server.ask(token);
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

package dev.praetor.agent.acl;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenResolver;

/** Resolves tokens on the in-process server. */
public record ServerPermissions(TokenResolver server) implements LocalPermissions {

    @Override
    public Reply<Permissions> of(String token) {
        Reply<Permissions> requested = server.resolveAsync(token);
        if (requested != null) {
            return requested;
        }
        try {
            return Reply.of(server.of(token));
        } catch (RpcException rejected) {
            return Reply.failed(rejected);
        }
    }
}

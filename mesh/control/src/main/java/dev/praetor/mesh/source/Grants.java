package dev.praetor.mesh.source;

import dev.praetor.base.reply.Reply;
import dev.praetor.grpc.RpcStatuses;
import dev.praetor.grpc.Status;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.protocol.auth.Permissions;
import java.util.function.Function;
import java.util.function.Predicate;

/** Resolves tokens and decides which of them may share their reads. Thread-safe. */
@FunctionalInterface
public interface Grants {

    /** Used when ACLs are disabled. */
    Grants UNLIMITED =
            _ -> Reply.of(new Grant("", Permissions.UNLIMITED, new Grant.Audience(Authorizer.everything(), false, "")));

    /** Resolves a token's current permissions. Fails if the token does not exist. */
    Reply<Grant> resolve(String token);

    /** Tokens with equal permissions share their reads, because a server learns at once when those change. */
    static Grants ofServer(Function<String, Reply<Permissions>> permissions, Predicate<String> isLocal) {
        return token -> permissions
                .apply(token)
                .map(found ->
                        new Grant(token, found, new Grant.Audience(found.authorizer(), isLocal.test(token), null)));
    }

    /** Tokens share nothing, because a client agent's cached permissions may lag behind those of the servers. */
    static Grants ofClient(Function<String, Reply<Permissions>> permissions) {
        return token -> permissions
                .apply(token)
                .map(found -> new Grant(token, found, new Grant.Audience(found.authorizer(), false, token)));
    }

    /** Returns whether a call failed because its token does not exist or has expired. */
    static boolean isUnknownToken(Throwable cause) {
        return RpcStatuses.of(cause).code() == Status.Code.UNAUTHENTICATED;
    }
}

package dev.praetor.rpc.select;

import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.ServerAddress;
import java.util.Optional;

/** Selects the server to send RPCs to. Thread-safe. */
@FunctionalInterface
public interface Destination {
    /** Returns the server to use. Throws {@code TryAgainException} if there is none yet, or else {@code RpcException}. */
    ServerAddress server();

    /**
     * Changes when the open connections to {@link #server} should get no new calls. The address alone does not show
     * that, because a load balancer leads each connection to another server.
     */
    default long generation() {
        return 0;
    }

    /** Returns whether two connections to the address may lead to different servers. */
    default boolean isLoadBalancer(ServerAddress server) {
        return false;
    }

    /** Called if a server did not respond or had no leader. */
    default void failed(ServerAddress server, String method, String reason) {}

    /** Called after {@link #failed} if an RPC could not even connect. Streams do not count, because they dial separately. */
    default void dialFailed(ServerAddress server) {}

    /** Returns a server that a probe has just found able to serve a rejected call. Takes at most a few seconds, and never fails. */
    default Reply<Optional<ServerAddress>> substitute(ServerAddress rejecting, Rejection rejection) {
        return Reply.of(Optional.empty());
    }

    /** Returns the final reply of a call, which the destination may move or fail if its server goes bad. */
    default <T> Reply<T> track(ServerAddress server, SentCall<T> call) {
        return call.reply();
    }
}

package dev.praetor.rpc.delivery;

import dev.praetor.model.error.Obstacle;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Routing;
import dev.praetor.rpc.RemoteException;

/** A server has rejected a call that another server may get. It never leaves {@link ServerClient}. */
final class MovableCallException extends RuntimeException {

    private static final long serialVersionUID = 1;

    final Obstacle obstacle;

    /** The caller's error if the call does not move. */
    final RuntimeException error;

    private MovableCallException(Obstacle obstacle, RuntimeException error) {
        super(null, null, false, false);
        this.obstacle = obstacle;
        this.error = error;
    }

    /**
     * Wraps the caller's error if the received error describes the server, and the call cannot take effect twice.
     *
     * @param beforeWriting whether the server is known to report a limit only before it executes a write
     */
    static RuntimeException wrapIfMovable(
            RuntimeException error, RemoteException received, Method<?, ?> method, boolean beforeWriting) {
        boolean repeatable = method.routing().repeatable();
        Obstacle obstacle = received.obstacle(repeatable);
        return obstacle != null && (repeatable || hadNoEffect(method, obstacle, beforeWriting))
                ? new MovableCallException(obstacle, error)
                : error;
    }

    private static boolean hadNoEffect(Method<?, ?> method, Obstacle obstacle, boolean beforeWriting) {
        if (method.routing().kind() != Routing.Kind.LEADER) {
            // A keyring operation, for example, may have reached some datacenters.
            return false;
        }
        // Up to 0.7.0, a server also claims to be busy after a write, if it has room for that error but not for the
        // response.
        Object response = method.replyCodec().zero();
        return obstacle != Obstacle.BUSY
                || beforeWriting
                || response instanceof Nothing
                || response instanceof Boolean
                || response instanceof String;
    }
}

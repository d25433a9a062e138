package dev.praetor.rpc.delivery;

import dev.praetor.model.error.Obstacle;
import dev.praetor.protocol.Method;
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

    /** Wraps the caller's error if the received error describes the server, and the call cannot take effect twice. */
    static RuntimeException wrapIfMovable(RuntimeException error, RemoteException received, Method<?, ?> method) {
        boolean repeatable = method.routing().repeatable();
        Obstacle obstacle = received.obstacle(repeatable);
        // A rejected write to the leader had no effect, whereas a keyring operation may have reached some datacenters.
        return obstacle != null && (repeatable || method.routing().kind() == Routing.Kind.LEADER)
                ? new MovableCallException(obstacle, error)
                : error;
    }
}

package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.limit.Calls;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.Routing;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.rpc.delivery.LeaderHold;
import java.util.function.BooleanSupplier;

/**
 * Keeps a client agent from denying tokens before a server has responded to it. The down policy is meant for an outage,
 * in which tokens in use are cached. A starting agent has cached none, so every application would get 403 or an empty
 * list, and would take that as final.
 *
 * <p>Finding a server through gossip is not enough. After a power failure, for example, the servers gossip long before
 * they have a leader. The gate therefore opens with the first lookup or other RPC that a server has handled. Until then,
 * a lookup that ends in the down policy is repeated, and fails with a retryable error once the wait has ended.
 * Thread-safe.
 */
final class FirstServerGate implements LocalPermissions, Calls.Observer {

    private final LocalPermissions resolver;
    private final LeaderHold hold;
    private final BooleanSupplier knowsServer;
    private volatile boolean waiting = true;
    private volatile boolean open;

    FirstServerGate(LocalPermissions resolver, LeaderHold hold, BooleanSupplier knowsServer) {
        this.resolver = resolver;
        this.hold = hold;
        this.knowsServer = knowsServer;
    }

    /** Lets the down policy apply from now on. */
    void open() {
        open = true;
    }

    void endWait() {
        waiting = false;
    }

    /** Opens the gate. A server without a leader still responds to the other kinds of RPC. */
    @Override
    public <Q> void responded(Method<Q, ?> method, Q request, RpcResponse<?> response) {
        if (!open && method.routing().kind() == Routing.Kind.LEADER) {
            open();
        }
    }

    @Override
    public Reply<Permissions> of(String token) {
        return open ? resolver.of(token) : hold.call(false, () -> attempt(token));
    }

    private Reply<Permissions> attempt(String token) {
        boolean wasOpen = open;
        return resolver.of(token).then(permissions -> {
            if (wasOpen || !permissions.isFallback()) {
                open();
                return Reply.of(permissions);
            }
            TryAgainException unknown = knowsServer.getAsBoolean()
                    ? new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER)
                    : new TryAgainException("No known Consul servers");
            return Reply.failed(waiting ? unknown : RpcException.from(unknown));
        });
    }
}

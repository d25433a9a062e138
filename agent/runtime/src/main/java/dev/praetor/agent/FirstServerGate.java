package dev.praetor.agent;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.ServerArrivals;
import dev.praetor.agent.config.key.RpcKeys;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.auth.remote.RemoteTokenResolver;

/**
 * Keeps a client agent from denying tokens before it has found its first server. The down policy is meant for an outage,
 * in which tokens in use are cached. A starting agent has cached none, so every application would get 403 or an empty
 * list, and would take that as final.
 *
 * <p>A lookup is always attempted, because an agent without gossip can reach a server that rejects its heartbeats. If it
 * ends in the down policy, it waits for a server or the end of the wait, and then is repeated or fails with a retryable
 * error. Once a server has been found, the gate has no effect. Thread-safe.
 */
final class FirstServerGate implements LocalPermissions {

    private final LocalPermissions resolver;
    private final DeferredComponent<Boolean> waitEnded = new DeferredComponent<>();
    private volatile boolean found;

    FirstServerGate(LocalPermissions resolver) {
        this.resolver = resolver;
    }

    /** Adds a gate if the agent is about to join, and its down policy denies. Other agents have no reason to wait. */
    static LocalPermissions around(RemoteTokenResolver resolver, AgentContext agent, GossipPools gossip) {
        if (agent.config.remote().lan().isEmpty() || resolver.allowsWhenDown()) {
            return resolver::of;
        }
        FirstServerGate gate = new FirstServerGate(resolver::of);
        gossip.pools().lanEvents().add(new ServerArrivals(gate::serverFound));
        if (!gossip.servers().alive().isEmpty()) {
            gate.serverFound();
        }
        agent.timers.schedule(agent.config.get(RpcKeys.HOLD_TIMEOUT), gate::endWait);
        return gate;
    }

    void serverFound() {
        found = true;
        endWait();
    }

    void endWait() {
        waitEnded.complete(true);
    }

    @Override
    public Reply<Permissions> of(String token) {
        if (found) {
            return resolver.of(token);
        }
        return resolver.of(token)
                .then(permissions ->
                        permissions.isFallback() ? waitEnded.get().then(_ -> repeat(token)) : Reply.of(permissions));
    }

    private Reply<Permissions> repeat(String token) {
        return found ? resolver.of(token) : Reply.failed(new RpcException("No known Consul servers"));
    }
}

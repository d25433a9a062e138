package dev.praetor.agent.sync;

import dev.praetor.agent.acl.AgentTokens;
import dev.praetor.agent.local.AssignedPorts;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.protocol.Router;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * Reads the ports of this node's sidecars and exposed checks from the catalog. Releases before 0.8.0 did not save them, so
 * this is how they survive the restart that upgrades an agent.
 */
public record CatalogPorts(NodeIdentity node, Router router, AgentTokens tokens, Clock clock, Timers timers) {

    /** The start waits this long at most. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Blocks. Returns no ports unless a server responds in time. */
    public AssignedPorts read() {
        PendingReply<CatalogCalls.ReadResult> reply = new PendingReply<>();
        timers.schedule(TIMEOUT, () -> reply.fail(new TimeoutException()));
        new CatalogCalls(node, router, tokens, clock).read(false).whenDone(reply::complete);
        try {
            return reply.await().view().ports();
        } catch (IOException unavailable) {
            return AssignedPorts.NONE;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return AssignedPorts.NONE;
        }
    }
}

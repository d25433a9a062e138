package dev.praetor.agent.cluster;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.time.Time;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.FatalErrorHandler;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.server.ServerExtensions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.LeaderObserver;
import dev.praetor.server.module.LogObserver;
import dev.praetor.server.settings.ServerSettings;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Connects an agent to other agents, over the real {@link Network} or in memory within one JVM. Thread-safe. */
public interface ClusterEnvironment {

    /**
     * Opens an agent's gossip pools.
     *
     * @param enrollment the enrollment that its certificate names
     * @param tls whether its server port supports TLS
     * @param fatal terminates the process if the join fails
     * @throws IOException with Consul's message, if a port cannot be bound or a file is unusable
     */
    GossipPools open(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            boolean tls,
            Metrics metrics,
            Timers timers,
            FatalErrorHandler fatal)
            throws IOException;

    /** Returns whether servers open a server port and communicate through it. */
    boolean hasServerPorts();

    /**
     * Starts an agent's server. Blocks while reading the Raft log.
     *
     * @param links the links to other servers; {@code null} without server ports
     * @throws RuntimeException if the Raft log is unusable
     */
    ServerNode start(
            ServerSettings settings,
            Time time,
            Pools pools,
            LogObserver log,
            LeaderObserver tasks,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal,
            ServerExtensions extensions);
}

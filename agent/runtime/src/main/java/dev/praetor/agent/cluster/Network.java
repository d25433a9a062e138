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

/** Connects to other agents over the real network, using gossip and server ports at the configured addresses. */
public enum Network implements ClusterEnvironment {
    INSTANCE;

    @Override
    public GossipPools open(
            RuntimeConfig config,
            String nodeId,
            EnrollmentTag enrollment,
            boolean tls,
            Metrics metrics,
            Timers timers,
            FatalErrorHandler fatal)
            throws IOException {
        return config.node().server()
                ? GossipPools.open(config, nodeId, enrollment, tls, metrics, timers, fatal)
                : GossipPools.openClient(config, nodeId, enrollment, metrics, timers, fatal);
    }

    @Override
    public boolean hasServerPorts() {
        return true;
    }

    @Override
    public ServerNode start(
            ServerSettings settings,
            Time time,
            Pools pools,
            LogObserver log,
            LeaderObserver tasks,
            @Nullable ServerLinks links,
            FatalErrorHandler fatal,
            ServerExtensions extensions) {
        return ServerNode.start(settings, time.clock(), time.timers(), pools, log, tasks, links, fatal, extensions);
    }
}

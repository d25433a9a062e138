package dev.praetor.agent;

import dev.praetor.agent.Lifecycle.Start;
import dev.praetor.agent.Lifecycle.Stop;
import dev.praetor.agent.cluster.GossipPools;
import dev.praetor.agent.cluster.HeartbeatPool;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.ServerKeys;
import dev.praetor.agent.event.UserEvents;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.start.Causes;
import dev.praetor.agent.start.StartException;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.jraft.JRaftSettings;
import dev.praetor.server.events.PoolEvents;
import dev.praetor.server.settings.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Opens the gossip pools and starts the core in the background, then joins the cluster. */
final class ClusterModule {

    private ClusterModule() {}

    /** Returns the user events that arrive through the LAN pool. */
    static UserEvents install(AgentContext agent) {
        UserEvents events = new UserEvents(agent.config.node().name(), agent.localState, agent.timers, agent.blocking);
        CompletableFuture<Void> startup = CompletableFuture.runAsync(() -> startCore(agent, events), agent.blocking);
        agent.lifecycle.onStart(
                Start.CORE, () -> await(startup, agent.config.node().role()));
        agent.lifecycle.onStart(Start.JOIN, () -> agent.gossip.created().join(agent.host.ready()));
        agent.lifecycle.onReload(changed -> reload(agent.consensus(), changed));
        ClusterSettingsModule.install(agent);
        // Otherwise the heartbeat in flight fails with the core's connections, and is logged as an outage.
        agent.lifecycle.onStop(Stop.JOBS, () -> agent.gossip.ifCreated(ClusterModule::stopHeartbeats));
        agent.lifecycle.onStop(Stop.SERVICES, () -> {
            // If another feature failed to start, the core may still be opening its ports and files.
            startup.exceptionally(_ -> null).join();
            agent.core.ifCreated(Core::close);
        });
        agent.lifecycle.onStop(Stop.TRANSPORTS, () -> agent.gossip.ifCreated(GossipPools::close));
        return events;
    }

    private static void stopHeartbeats(GossipPools gossip) {
        HeartbeatPool heartbeats = gossip.heartbeats();
        if (heartbeats != null) {
            heartbeats.close();
        }
    }

    private static void startCore(AgentContext agent, UserEvents events) {
        boolean certified = agent.tls.hasInternalCertificate();
        try {
            GossipPools opened = agent.host
                    .environment()
                    .open(
                            agent.config,
                            agent.nodeId,
                            CredentialFiles.enrollment(agent.config),
                            certified,
                            agent.metrics,
                            agent.timers,
                            agent.host.fatal());
            opened.pools().lanEvents().add(new PoolEvents(events));
            agent.gossip.complete(opened);
            agent.core.complete(
                    agent.config.node().server() ? ServerCore.start(agent, opened) : ClientCore.start(agent, opened));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private static void await(Future<?> startup, String role) throws StartException {
        try {
            startup.get();
        } catch (ExecutionException e) {
            throw new StartException(Causes.append("Failed to start Consul " + role, e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted");
        }
    }

    private static void reload(@Nullable Consensus raft, RuntimeConfig changed) {
        if (raft != null) {
            raft.electionTimeout(JRaftSettings.electionTimeout(changed.get(ServerKeys.RAFT_MULTIPLIER)));
            ServerSettings.Snapshots snapshots = ServerSettingsFactory.snapshots(changed);
            raft.configureSnapshots(snapshots.interval(), snapshots.threshold());
        }
    }
}

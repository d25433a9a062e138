package dev.praetor.server.endpoint.operator;

import dev.praetor.consensus.Consensus;
import dev.praetor.gossip.cluster.ForceLeave;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.server.autopilot.Autopilot;
import dev.praetor.server.autopilot.ServerDirectory;
import dev.praetor.server.autopilot.StatsSource;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.leader.SafeSteps;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Autopilot and the methods that operators use to manage the Raft cluster. */
public final class OperatorModule implements ServerModule {

    private static final Duration STATS_TIMEOUT = Duration.ofSeconds(1);

    private @Nullable Autopilot autopilot;
    private @Nullable SafeSteps steps;

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Consensus consensus = context.consensus();
        String self = context.settings().nodeId();
        steps = new SafeSteps(
                consensus,
                self,
                id -> context.peers().call(id, StatusMethods.RAFT_STATS, Nothing.INSTANCE, STATS_TIMEOUT),
                context.tools().leaderExecutor());
        autopilot = registry.raftTask("autopilot", executor -> createAutopilot(context, executor));
        registry.onStart(autopilot::startPolling);
        registry.beforeRaftStops(autopilot::close);
        registry.method(
                OperatorMethods.RAFT_GET_CONFIGURATION,
                new OperatorRaftConfiguration(consensus, autopilot, context.nodeNames()));
        registry.method(OperatorMethods.RAFT_REMOVE_PEER_BY_ID, OperatorRaftRemovePeer.byId(consensus, self));
        registry.method(OperatorMethods.RAFT_REMOVE_PEER_BY_ADDRESS, OperatorRaftRemovePeer.byAddress(consensus, self));
        registry.method(OperatorMethods.TRANSFER_LEADER, new OperatorTransferLeader(consensus, self));
        registry.method(OperatorMethods.AUTOPILOT_GET_CONFIGURATION, new OperatorAutopilotGetConfiguration(autopilot));
        registry.method(
                OperatorMethods.AUTOPILOT_SET_CONFIGURATION,
                new OperatorAutopilotSetConfiguration(context.proposals()));
        registry.method(OperatorMethods.SERVER_HEALTH, new OperatorServerHealth(autopilot));
        registry.method(OperatorMethods.AUTOPILOT_STATE, new OperatorAutopilotState(autopilot));
        registry.method(
                OperatorMethods.USAGE,
                new OperatorUsage(context.watches(), context.datacenter(), context.datacenters()));
    }

    /** Returns autopilot, which exists once the module is registered. */
    public Autopilot autopilot() {
        return Objects.requireNonNull(autopilot, "the operator module is not registered");
    }

    /** Returns the queue that all of the leader's tasks must share. It exists once the module is registered. */
    public SafeSteps steps() {
        return Objects.requireNonNull(steps, "the operator module is not registered");
    }

    private Autopilot createAutopilot(ServerContext context, Executor executor) {
        ServerLinks links = context.tools().links();
        ForceLeave forcedLeave = new ForceLeave(context.pools(), context.datacenter());
        return new Autopilot(
                context.datacenter(),
                context.settings().nodeId(),
                context.consensus(),
                new ServerDirectory(
                        context.pools().lan(),
                        context.consensus(),
                        context.datacenter(),
                        context.tools().serverRule()),
                links == null
                        ? StatsSource.noPeers()
                        : StatsSource.over(context.peers()).withFeatures(context.versionGate()),
                steps(),
                name -> forcedLeave.inBothPools(name, false).whenDone(_ -> {}),
                context.settings().autopilot(),
                context.clock(),
                context.timers(),
                executor);
    }
}

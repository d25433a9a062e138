package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.server.cleanup.CleanupModule;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.endpoint.operator.OperatorModule;
import dev.praetor.server.leader.MemberReconciler;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.server.raft.Bootstrap;
import dev.praetor.server.raft.MissingClusterWarning;
import dev.praetor.server.restart.RestartWindows;
import dev.praetor.server.settings.ServerSettings;

/** Cluster membership: bootstrapping Raft, and reconciling gossip members with the catalog and Raft. */
record MembershipModule(OperatorModule operator, CleanupModule cleanup, RestartWindows restarts)
        implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerSettings settings = context.settings();
        ServerTools tools = context.tools();
        MemberReconciler reconciler = registry.raftTask(
                "member_reconcile",
                executor -> new MemberReconciler(
                        context.datacenter(),
                        settings.nodeId(),
                        context.consensus(),
                        operator.steps(),
                        context.members(),
                        context.pools().lan(),
                        tools.serverRule(),
                        context.agentlessReserved(),
                        cleanup::keeps,
                        restarts::covers,
                        tools.leaderObserver(),
                        context.failingEntries().of("member reconciliation"),
                        tools.clock(),
                        tools.timers(),
                        executor,
                        settings.timings().reconcile()));
        context.members().events().add(reconciler);
        registry.onStart(() -> bootstrap(settings, tools, context.consensus()));
    }

    private static void bootstrap(ServerSettings settings, ServerTools tools, Consensus consensus) {
        ServerLinks links = tools.links();
        if (links == null) {
            return;
        }
        if (!settings.bootstrap()) {
            MissingClusterWarning.of(settings, consensus, tools.pools().lan(), tools.serverRule(), tools.timers())
                    .start();
        }
        boolean readReplica = !tools.pools().lan().self().tag("read_replica").isEmpty();
        if (settings.bootstrapExpect() >= 2 && !readReplica) {
            Bootstrap bootstrap = new Bootstrap(
                    settings,
                    consensus,
                    tools.pools(),
                    tools.serverRule(),
                    links,
                    tools.timers(),
                    tools.leaderExecutor());
            tools.pools().lanEvents().add(bootstrap);
            bootstrap.check();
        }
    }
}

package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.DiscoveryChainMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Config entries: their methods, and the initial entries from the agent's configuration. */
public final class ConfigModule implements ServerModule {

    private final StatusBarrier status;
    private final @Nullable ImpactAnalyzer analyzer;

    /** @param statusWritten completes once the status of API gateways and routes reflects all committed writes */
    public ConfigModule(Supplier<Reply<Void>> statusWritten, @Nullable ImpactAnalyzer analyzer) {
        this.analyzer = analyzer;
        this.status = new StatusBarrier(statusWritten);
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        Proposals proposals = context.proposals();
        registry.method(
                ConfigMethods.APPLY,
                () -> requirePrimary(context),
                new ConfigEntryApply(proposals, new VirtualIpActivation(context), context.proxySettings()));
        AclSettings acl = context.settings().acl();
        registry.method(
                ConfigMethods.APPLY_BATCH,
                () -> requirePrimary(context),
                new ConfigEntryApplyBatch(
                        proposals,
                        context.tools().readExecutor(),
                        context.proxySettings(),
                        analyzer,
                        new ImpactAnalyzer.Environment(
                                context.datacenter(),
                                context.settings().connect().domain(),
                                context.settings().connect().allowsByDefault(acl))));
        registry.method(ConfigMethods.DELETE, () -> requirePrimary(context), new ConfigEntryDelete(proposals));
        OlderAgents older = OlderAgents.in(context.pools());
        registry.method(ConfigMethods.GET, older.adapt(new ConfigEntryGet(watches, status)));
        registry.method(ConfigMethods.LIST, older.adapt(new ConfigEntryList(watches, status)));
        registry.method(ConfigMethods.LIST_ALL, older.adapt(new ConfigEntryListAll(watches)));
        registry.method(ConfigMethods.RESOLVE_SERVICE_CONFIG, new ConfigEntryResolveServiceConfig(watches, proposals));
        registry.method(DiscoveryChainMethods.GET, context.meshCa()::requireEnabled, new DiscoveryChainGet(context));
        if (context.isPrimaryDatacenter()) {
            registry.leaderTask(
                    "config_entry_bootstrap",
                    executor -> new BootstrapConfigEntries(
                            context.consensus(),
                            context.datacenter(),
                            context.settings().bootstrapEntries(),
                            context.failingEntries().of("config entry bootstrap"),
                            new TaskSchedule(context.timers(), executor)));
        }
    }

    /** A secondary datacenter receives only exported-services writes; all others are forwarded to the primary. */
    private static void requirePrimary(ServerContext context) {
        if (!context.isPrimaryDatacenter()) {
            throw new RpcException("exported-services writes must not target secondary datacenters.");
        }
    }
}

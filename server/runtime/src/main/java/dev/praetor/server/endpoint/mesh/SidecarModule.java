package dev.praetor.server.endpoint.mesh;

import dev.praetor.protocol.SidecarMethods;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.StateSnapshot;
import org.jspecify.annotations.Nullable;

/** Virtual IPs, intention upstreams and the service topology. */
public final class SidecarModule implements ServerModule {

    /** Null while the log is replayed at startup. */
    private volatile @Nullable VirtualIpEnabler enabler;

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("virtual_ips", (state, _) -> committed(state), this::committed);
    }

    private void committed(StateSnapshot state) {
        VirtualIpEnabler task = enabler;
        if (task != null) {
            task.committed(state);
        }
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        boolean defaultAllow =
                context.settings().connect().allowsByDefault(context.settings().acl());
        registry.method(SidecarMethods.INTENTION_UPSTREAMS, new IntentionUpstreams(watches, false, defaultAllow));
        registry.method(
                SidecarMethods.INTENTION_UPSTREAMS_DESTINATION, new IntentionUpstreams(watches, true, defaultAllow));
        registry.method(
                SidecarMethods.SERVICE_TOPOLOGY,
                new InternalServiceTopology(watches, context.consensus(), defaultAllow));
        registry.method(SidecarMethods.VIRTUAL_IP_FOR_SERVICE, new VirtualIpForService(context.consensus()));
        registry.method(SidecarMethods.ASSIGN_MANUAL_VIRTUAL_IPS, new AssignManualVirtualIps(context.proposals()));
        enabler = registry.leaderTask("virtual_ips", executor -> new VirtualIpEnabler(context, executor));
    }
}

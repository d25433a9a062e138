package dev.praetor.server.endpoint.gateway;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.server.endpoint.binding.ApiGatewayController;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.config.ConfigTables;
import org.jspecify.annotations.Nullable;

/** The services behind gateways, and the API gateway controller. */
public final class GatewayModule implements ServerModule {

    /** Null while the log is replayed at startup. */
    private volatile @Nullable ApiGatewayController controller;

    @Override
    public void addListeners(CommitListeners listeners) {
        // A restore restarts the controller.
        listeners.add("api_gateways", (_, changes) -> committed(changes), _ -> {});
    }

    private void committed(ChangeSet changes) {
        ApiGatewayController task = controller;
        if (task != null) {
            changes.forEach(ConfigTables.ENTRIES, change -> task.entryChanged(change.row()));
        }
    }

    /** Completes once the status of API gateways and routes reflects all committed writes, or leadership ends. */
    public Reply<Void> statusWritten() {
        ApiGatewayController task = controller;
        return task == null ? Reply.done() : task.caughtUp();
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        GatewayReads reads = new GatewayReads(context.watches());
        registry.method(GatewayMethods.GATEWAY_SERVICES, reads::services);
        registry.method(GatewayMethods.SERVICE_GATEWAYS, reads::gateways);
        registry.method(GatewayMethods.GATEWAY_SERVICE_DUMP, reads::instances);
        registry.method(GatewayMethods.GATEWAY_INTENTIONS, reads::intentions);
        controller = registry.leaderTask("api_gateways", executor -> new ApiGatewayController(context, executor));
    }
}

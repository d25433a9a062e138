package dev.praetor.server;

import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.feature.FeatureGate;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Reports the features that this server and the whole cluster support. */
final class FeatureModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        FeatureGate gate = context.features();
        registry.method(FeatureMethods.LIST, (_, _) -> gate.list().map(Responses::unshared));
        registry.method(FeatureMethods.SUPPORTED, (_, _) -> Reply.of(Responses.unshared(gate.supported())));
    }
}

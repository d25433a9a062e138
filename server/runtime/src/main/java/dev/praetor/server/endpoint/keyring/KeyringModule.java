package dev.praetor.server.endpoint.keyring;

import dev.praetor.protocol.InternalMethods;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** The gossip encryption keyring. */
public final class KeyringModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(
                InternalMethods.KEYRING_OPERATION,
                new InternalKeyringOperation(context.pools(), context.datacenter(), context.datacenters()));
    }
}

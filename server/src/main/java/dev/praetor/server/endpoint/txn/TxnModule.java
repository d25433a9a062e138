package dev.praetor.server.endpoint.txn;

import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;

/** Transactions. */
public final class TxnModule implements ServerModule {

    private final LockDelays lockDelays;

    public TxnModule(LockDelays lockDelays) {
        this.lockDelays = lockDelays;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        TransactionRules rules = new TransactionRules(lockDelays, context.agentlessReserved());
        registry.method(TxnMethods.APPLY, new TxnApply(context.proposals(), rules, new VirtualIpActivation(context)));
        registry.method(
                TxnMethods.READ,
                new TxnRead(context.consensus(), context.watches().metaSource(), rules));
    }
}

package dev.praetor.server.endpoint.txn;

import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.endpoint.LockDelays;
import dev.praetor.server.endpoint.StoreDeletion;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import java.util.function.Function;

/** Transactions. */
public final class TxnModule implements ServerModule {

    private final LockDelays lockDelays;
    private final Function<ServerContext, StoreDeletion> storeDeletion;

    public TxnModule(LockDelays lockDelays, Function<ServerContext, StoreDeletion> storeDeletion) {
        this.storeDeletion = storeDeletion;
        this.lockDelays = lockDelays;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        TransactionRules rules = new TransactionRules(lockDelays, context.agentlessReserved());
        registry.method(
                TxnMethods.APPLY,
                new TxnApply(
                        context.proposals(), rules, new VirtualIpActivation(context), storeDeletion.apply(context)));
        registry.method(
                TxnMethods.READ,
                new TxnRead(context.consensus(), context.watches().metaSource(), rules));
    }
}

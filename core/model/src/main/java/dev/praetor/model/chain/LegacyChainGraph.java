package dev.praetor.model.chain;

import dev.praetor.base.memory.Budget;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rules with which releases up to 0.7 validate discovery chains. They decide log entries until the log has stored the
 * name {@code chain-rules}, so their verdicts must never change. Each override is one difference from compilation.
 */
public final class LegacyChainGraph extends ChainGraph {

    private static final long DIAGNOSIS_BYTES = 8L << 20;

    /** Null to follow every failover from every subset and datacenter, which decides the order of several errors. */
    private final @Nullable FailoverVisits visits;

    private LegacyChainGraph(EntryLookup entries, String service, @Nullable FailoverVisits visits, Budget budget) {
        super(entries, service, "", true, budget);
        this.visits = visits;
    }

    /**
     * Validates a chain of any size. The budget of the diagnosis only selects among the errors of an invalid chain.
     *
     * @throws ChainException if the chain is invalid
     */
    public static ChainCompiler.Summary validate(EntryLookup entries, String service) {
        ChainGraph graph;
        try {
            graph = new LegacyChainGraph(entries, service, new FailoverVisits(), Budget.unlimited()).traverse();
        } catch (ChainException invalid) {
            graph = new LegacyChainGraph(entries, service, null, new Budget(DIAGNOSIS_BYTES, () -> invalid)).traverse();
        }
        return new ChainCompiler.Summary(graph.protocol(), graph.routes());
    }

    /** Charges the part of validating a resolver that the size of the entry does not bound. */
    public static void chargeValidation(ServiceResolverConfigEntry resolver, Budget budget) {
        budget.charge(ITEM_BYTES * FailoverVisits.repeats(resolver));
    }

    @Override
    boolean usesLocalEntries(Target target) {
        return target.isLocal();
    }

    @Override
    Target located(Target target) {
        return visits == null ? target : target.in("");
    }

    @Override
    boolean skipsFailover(Target target, ServiceResolverConfigEntry resolver) {
        return visits != null && !visits.add(target, resolver);
    }

    @Override
    void failedOverTo(Target target) {
        visitFailover(target);
    }

    @Override
    List<String> datacentersOf(ServiceResolverFailover failover) {
        return List.of();
    }

    @Override
    String protocolIn(Map<String, Object> config) {
        return config.get("protocol") instanceof String protocol ? protocol : "";
    }

    @Override
    String normalized(String name) {
        return name;
    }
}

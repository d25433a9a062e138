package dev.praetor.server.endpoint.candidate;

import dev.praetor.model.candidate.IndexedCandidates;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Read;
import dev.praetor.state.candidate.ListCandidates;
import org.jspecify.annotations.Nullable;

/** Lists, renews and ends candidates. Starting and storing one are syncs, which the history module plans. */
public final class CandidateModule implements ServerModule {

    private volatile @Nullable CandidateExpirer expirer;

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add(
                "candidate_expirer",
                (_, changes) -> {
                    CandidateExpirer current = expirer;
                    if (current != null) {
                        current.committed(changes);
                    }
                },
                _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(CandidateMethods.UPDATE, new CandidateWrites(context.proposals(), context.clock())::update);
        registry.method(
                CandidateMethods.LIST,
                (request, permissions) -> context.watches()
                        .read(
                                Read.listing(
                                                new ListCandidates(request.prefix(), request.ended()),
                                                IndexedCandidates::new)
                                        .withAclFilter(permissions, AclFilters.CANDIDATES),
                                request.options()));
        expirer = registry.leaderTask(
                "candidate_expirer",
                executor -> new CandidateExpirer(context.consensus(), context.clock(), context.timers(), executor));
    }
}

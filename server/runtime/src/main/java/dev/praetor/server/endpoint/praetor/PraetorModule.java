package dev.praetor.server.endpoint.praetor;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommitListener;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.protocol.auth.AclSettings;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.history.CheckHistory;
import dev.praetor.server.join.MissingServers;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.ChangeSet;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Search and explanations, with the history of check statuses that explanations use. */
public final class PraetorModule implements ServerModule {

    private final CheckHistory history;
    private final AgentlessModule agentless;
    private final Function<HealthCheck, String> probingServer;

    /**
     * @param directory where the history is stored; {@code null} keeps it in memory
     * @param probingServer returns the name of the server that runs a check, or an empty string
     */
    public PraetorModule(
            Clock clock,
            Timers timers,
            @Nullable Path directory,
            AgentlessModule agentless,
            Function<HealthCheck, String> probingServer) {
        this.probingServer = probingServer;
        this.agentless = agentless;
        history = new CheckHistory(
                clock, timers, task -> Thread.ofVirtual().name("check-history").start(task), directory);
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("check_history", new CommitListener() {
            @Override
            public void applied(Command command, long waitedNanos, long tookNanos) {
                history.applied(waitedNanos >= 0);
            }

            @Override
            public void committed(StateSnapshot snapshot, ChangeSet changes) {
                history.committed(snapshot, changes);
            }

            @Override
            public void replaced(StateSnapshot snapshot) {
                history.replaced(snapshot);
            }
        });
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        Watches watches = context.watches();
        AclSettings acl = context.settings().acl();
        registry.method(PraetorMethods.SEARCH, new PraetorSearch(watches, acl.keyList()));
        registry.method(
                PraetorMethods.EXPLAIN_HEALTH,
                new ExplainHealth(
                        context.datacenter(),
                        watches,
                        history,
                        probingServer,
                        () -> MissingServers.of(context).lost()));
        registry.method(
                PraetorMethods.EXPLAIN_LISTING,
                new ExplainListing(watches, context.members(), context.clock(), agentless));
        registry.method(
                PraetorMethods.EXPLAIN_ACCESS, new ExplainAccess(watches, acl, context.clock(), context.datacenter()));
        registry.onStart(() -> context.consensus().onLeadership(history::leadership));
        registry.afterRaftStops(history::close);
    }
}

package dev.praetor.server.probe;

import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.endpoint.maintenance.ServerResults;
import dev.praetor.server.endpoint.maintenance.ServerResults.Age;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.suspicion.SuspicionModule;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs checks on the servers. Must be listed after the {@link AgentlessModule} and the {@link SuspicionModule}. Thread-safe. */
public final class ProbeModule implements ServerModule {

    private final AgentlessModule agentless;
    private final SuspicionModule suspicions;
    private final ProbeWorker worker;

    /** Null unless this server is the leader. */
    private volatile @Nullable ProbeFeed feed;

    public ProbeModule(
            AgentlessModule agentless, SuspicionModule suspicions, Clock clock, Timers timers, RandomGenerator random) {
        this.agentless = agentless;
        this.suspicions = suspicions;
        this.worker = new ProbeWorker(clock, timers, random);
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("probes", (state, changes) -> ifLeading(current -> current.committed(state, changes)), _ -> {});
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ProbeCalls calls = new ProbeCalls(context, worker);
        calls.register(registry);
        agentless.onSettings(() -> ifLeading(ProbeFeed::settingsChanged));
        agentless.tracker().onLeaseReset(id -> ifLeading(current -> current.restart(id)));
        registry.afterRaftStops(worker::endSession);
        registry.leaderTask("probes", executor -> new LeaderTask() {
            @Override
            public void start(long term) {
                ProbeFeed started = new ProbeFeed(context, agentless, suspicions.task(), calls, executor);
                feed = started;
                started.start();
            }

            @Override
            public void stop() {
                ifLeading(ProbeFeed::close);
                feed = null;
            }
        });
    }

    /** Returns the node name of the server that probes a check. Empty if none does, or if this is not the leader. */
    public String serverOf(HealthCheck check) {
        ProbeFeed current = feed;
        return current == null ? "" : current.serverOf(check);
    }

    /** Implements {@link ServerResults}. */
    public Age ageOf(HealthCheck check, Duration limit) {
        ProbeFeed current = feed;
        if (current == null) {
            return Age.OLD;
        }
        return current.ageOf(check, limit);
    }

    ProbeWorker worker() {
        return worker;
    }

    private void ifLeading(Consumer<ProbeFeed> action) {
        ProbeFeed current = feed;
        if (current != null) {
            action.accept(current);
        }
    }
}

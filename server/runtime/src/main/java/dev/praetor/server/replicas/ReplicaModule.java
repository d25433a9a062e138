package dev.praetor.server.replicas;

import dev.praetor.base.memory.HeapShare;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.protocol.ReplicaMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.server.module.CommitListeners;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.module.ServerTools;
import dev.praetor.state.machine.CheckpointObserver;
import java.time.Duration;

/** The comparison of the servers' states. */
public final class ReplicaModule implements ServerModule {
    private final Checkpoints checkpoints;
    private final Results results;

    public ReplicaModule(ServerTools tools) {
        checkpoints = new Checkpoints(tools.timers(), tools.readExecutor(), HeapShare.REPLICA_CHECK.bytes());
        results = new Results(tools.clock());
    }

    /** Returns the observer for the server's state machine. */
    public CheckpointObserver checkpoints() {
        return checkpoints;
    }

    /** Returns the last comparison that this server took part in. Thread-safe. */
    public ReplicaReport report() {
        return results.report();
    }

    @Override
    public void addListeners(CommitListeners listeners) {
        listeners.add("replicas", checkpoints);
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        checkpoints.open();
        registry.beforeRaftStops(checkpoints::close);
        Participant participant = new Participant(context, checkpoints, results);
        Initiator initiator = new Initiator(context, checkpoints, participant, results);
        registry.method(
                ReplicaMethods.HASHES, (request, _) -> Reply.of(Responses.unshared(participant.respond(request))));
        registry.method(ReplicaMethods.REPORT, (_, _) -> Reply.of(Responses.unshared(report())));
        registry.method(
                ReplicaMethods.COMPARE,
                (request, _) -> initiator.compare(request.minIndex()).map(Responses::unshared));
        Duration interval = context.settings().timings().replicaCheck();
        if (interval.isPositive()) {
            registry.leaderTask(
                    "replica_check",
                    executor -> new ComparisonSchedule(
                            interval,
                            participant.peers(),
                            results,
                            initiator,
                            new TaskSchedule(context.timers(), executor)));
        }
    }
}

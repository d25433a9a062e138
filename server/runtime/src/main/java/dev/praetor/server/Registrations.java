package dev.praetor.server;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.Method;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.dispatch.Services;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.leader.LeaderTasks;
import dev.praetor.server.module.ModuleRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Everything that a server's modules have registered. Modified only by the thread that starts the server. */
final class Registrations implements ModuleRegistry {

    private final Services services;
    private final LeaderTasks leaderTasks;
    private final List<Runnable> onStart = new ArrayList<>();
    private final List<Runnable> beforeRaftStops = new ArrayList<>();
    private final List<Runnable> afterRaftStops = new ArrayList<>();

    Registrations(Services services, LeaderTasks leaderTasks) {
        this.services = services;
        this.leaderTasks = leaderTasks;
    }

    @Override
    public <Q, R> void method(Method<Q, R> method, Runnable precondition, ServiceMethod<Q, R> endpoint) {
        services.add(method, precondition, endpoint);
    }

    @Override
    public <T extends LeaderTask> T leaderTask(String name, Function<Executor, T> factory) {
        return leaderTasks.add(name, factory);
    }

    @Override
    public <T extends LeaderTask> T raftTask(String name, Function<Executor, T> factory) {
        return leaderTasks.addRaftTask(name, factory);
    }

    @Override
    public void onStart(Runnable action) {
        onStart.add(action);
    }

    @Override
    public void beforeRaftStops(Runnable action) {
        beforeRaftStops.add(action);
    }

    @Override
    public void afterRaftStops(Runnable action) {
        afterRaftStops.add(action);
    }

    void start() {
        onStart.forEach(Runnable::run);
    }

    /** Stops the modules and, between their two shutdown phases, Raft. */
    void stop(Consensus consensus) {
        beforeRaftStops.forEach(Runnable::run);
        consensus.close();
        afterRaftStops.forEach(Runnable::run);
    }
}

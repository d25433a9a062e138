package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends heartbeats, which keep fenced servers from starting an election and tell sealed servers where to forward
 * requests. They stop for a server that misses one, because it may have restarted with an old state.
 */
final class Heartbeats {

    private static final long INTERVAL = 300;

    private final Scheduler scheduler;
    private final Map<String, Scope> byId = new HashMap<>();

    Heartbeats(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Starts the heartbeats to a server, or changes their term. */
    void start(ConsulServerLog server, long term) {
        Scope scope = new Scope(scheduler);
        Scope previous = byId.put(server.id(), scope);
        if (previous != null) {
            previous.close();
        }
        send(scope, server, term);
    }

    boolean reaches(ConsulServerLog server) {
        Scope scope = byId.get(server.id());
        return scope != null && scope.isOpen();
    }

    void stop() {
        byId.values().forEach(Scope::close);
        byId.clear();
    }

    private void send(Scope scope, ConsulServerLog server, long term) {
        scope.call(
                Scope.MESSAGE_TIMEOUT,
                effects -> effects.append(server, AppendEntries.heartbeat(term)).requireSuccess(),
                _ -> scope.after(INTERVAL, () -> send(scope, server, term)),
                _ -> scope.close());
    }
}

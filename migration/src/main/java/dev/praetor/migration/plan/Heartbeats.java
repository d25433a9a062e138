package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.HashMap;
import java.util.Map;

/** Keeps Consul's servers following. A server that misses a heartbeat is dropped, because it may have restarted. */
final class Heartbeats {

    private static final long INTERVAL = 300;

    private final Agenda agenda;
    private final Map<String, Scope> byId = new HashMap<>();

    Heartbeats(Agenda agenda) {
        this.agenda = agenda;
    }

    /** Starts the heartbeats to a server, or changes their term. */
    void start(ConsulServerLog server, long term) {
        Scope scope = new Scope(agenda);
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
                effects -> Responses.accepted(effects.append(server, AppendEntries.heartbeat(term))),
                _ -> scope.after(INTERVAL, () -> send(scope, server, term)),
                _ -> scope.close());
    }
}

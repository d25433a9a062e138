package dev.praetor.migration.plan;

import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps Consul's sealed servers roughly up to date in the phase {@code active}. Until the operator retires them,
 * clients still use them: they forward writes to Praetor, but serve stale reads from their own state. The seal holds
 * without this class.
 *
 * <p>Consul cannot apply Praetor's log, so a server gets a whole snapshot when the state has changed. It then rests for
 * four times as long as that took, so that a large state is not exported continuously. The rest is at least two
 * seconds, because each snapshot restarts the server's blocking queries and streams. A server that was away gets a
 * snapshot before any heartbeat, because a heartbeat would make its old state look recent to clients.
 */
final class FollowerSync {

    private static final long SHORTEST_REST = 2_000;
    private static final int REST_PER_COST = 4;
    private static final long POLL_INTERVAL = 500;
    private static final long RETRY_DELAY = 5_000;

    /** A server's last snapshot: the index of Praetor's state, and the earliest time for the next one. */
    private record Sent(long stateIndex, long restUntil) {}

    private final Context context;
    private final ConsulWatch watch;

    /** The servers with a request in flight, or that wait to retry one. */
    private final Set<ConsulServerLog> busy = new HashSet<>();

    private final Map<ConsulServerLog, Sent> sent = new HashMap<>();
    private Scope scope;

    FollowerSync(Context context) {
        this.context = context;
        this.watch = new ConsulWatch(context);
        this.scope = context.newScope();
    }

    ConsulWatch watch() {
        return watch;
    }

    /** Starts in a term that this leader has reserved. */
    void start(long term) {
        stop();
        watch.start();
        poll(term);
    }

    /** Starts for a new leader: in a new term, and only after it has looked for a conflict. */
    void resume() {
        Scope waiting = scope;
        watch.resume(() -> waiting.after(0, () -> startAbove(0)));
    }

    /** Stops the snapshots, but not the heartbeats or the watch. */
    void stop() {
        scope.close();
        scope = context.newScope();
        busy.clear();
        sent.clear();
    }

    private void startAbove(long highest) {
        stop();
        context.store().reserveTerm(scope, highest, this::poll);
    }

    private void poll(long term) {
        scope.after(POLL_INTERVAL, () -> poll(term));
        scope.call(Scope.MESSAGE_TIMEOUT, Effects::stateIndex, index -> readTerms(term, index), _ -> {});
    }

    private void readTerms(long term, long stateIndex) {
        List<ConsulServerLog> due = context.store().record().servers().stream()
                .filter(server -> isDue(server, stateIndex))
                .toList();
        busy.addAll(due);
        scope.callEnough(due, 1, Scope.MESSAGE_TIMEOUT, _ -> POLL_INTERVAL, Effects::readTerm, logs -> {
            due.stream().filter(server -> !logs.servers().contains(server)).forEach(busy::remove);
            if (logs.max(RaftResponse::term) > term) {
                startAbove(logs.max(RaftResponse::term));
            } else if (!logs.servers().isEmpty()) {
                refresh(logs.servers(), term, logs.max(RaftResponse::lastLog));
            }
        });
    }

    private boolean isDue(ConsulServerLog server, long stateIndex) {
        Sent last = sent.get(server);
        return !busy.contains(server)
                && (last == null
                        || !context.heartbeats().reaches(server)
                        || (last.stateIndex() != stateIndex && last.restUntil() <= context.now()));
    }

    private void refresh(List<ConsulServerLog> servers, long term, long lastLog) {
        long started = context.now();
        SnapshotTransfer.prepare(
                context,
                scope,
                term,
                lastLog,
                transfer -> servers.forEach(server -> install(server, transfer, started)),
                _ -> servers.forEach(server -> retryLater(server, started)));
    }

    private void install(ConsulServerLog server, SnapshotTransfer transfer, long started) {
        scope.call(
                transfer.timeout(),
                effects -> transfer.install(effects, server),
                _ -> {
                    context.heartbeats().start(server, transfer.request().term());
                    long rest = Math.max(SHORTEST_REST, REST_PER_COST * (context.now() - started));
                    sent.put(server, new Sent(transfer.state().index(), context.now() + rest));
                    busy.remove(server);
                },
                _ -> retryLater(server, started));
    }

    private void retryLater(ConsulServerLog server, long started) {
        scope.after(Math.max(RETRY_DELAY, context.now() - started), () -> busy.remove(server));
    }
}

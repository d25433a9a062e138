package dev.praetor.migration.plan;

import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.Collection;
import java.util.List;

/**
 * Checks throughout {@code active} that nobody has removed the seal, and commits {@code conflict} otherwise. It
 * inspects every live Consul server in the LAN pool, because one that was bootstrapped again has a new ID.
 */
final class ConsulWatch {

    private static final long INTERVAL = 1_000;

    /** A new leader's writes wait for its first round, so a frozen server must not hold that up for long. */
    private static final long FIRST_TIMEOUT = 1_000;

    private final Context context;
    private Scope scope;
    private boolean awaitingFirstRound;

    ConsulWatch(Context context) {
        this.context = context;
        this.scope = context.newScope();
    }

    /** Returns whether a new leader may accept writes, as far as its phase allows. */
    boolean admitsWrites() {
        return !awaitingFirstRound;
    }

    /** Starts for a leader that has found {@code active}. Runs {@code next} if the first round finds no conflict. */
    void resume(Runnable next) {
        awaitingFirstRound = true;
        round(FIRST_TIMEOUT, () -> {
            start();
            next.run();
        });
    }

    /** Starts or restarts the periodic rounds. */
    void start() {
        stop();
        scope.after(INTERVAL, () -> round(Scope.MESSAGE_TIMEOUT, this::start));
    }

    void stop() {
        awaitingFirstRound = false;
        scope.close();
        scope = context.newScope();
    }

    /** Commits {@code conflict} if a server shows one, which abandons every step and closes every scope. */
    void check(ConsulServerLog server, ConsulView view) {
        view.conflict(server, context.store().record()).ifPresent(evidence -> {
            context.abandon();
            context.progress().enter("stop");
            context.store().commitPhase(MigrationRecord.CONFLICT, 0, () -> {
                stop();
                context.progress().fail(evidence + ". " + MigrationRecord.CONFLICT_ADVICE);
            });
        });
    }

    private void round(long timeout, Runnable next) {
        scope.call(
                Scope.MESSAGE_TIMEOUT,
                Effects::liveServers,
                servers -> inspect(servers, timeout, next),
                _ -> inspect(List.of(), timeout, next));
    }

    private void inspect(Collection<ConsulServerLog> servers, long timeout, Runnable next) {
        Scope round = scope;
        if (servers.isEmpty()) {
            next.run();
        }
        round.collect(servers, timeout, Effects::inspect, (server, views) -> {
            if (views.servers().contains(server)) {
                check(server, views.of(server));
            }
            if (round.isOpen() && views.count() == servers.size()) {
                next.run();
            }
        });
    }
}

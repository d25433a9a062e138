package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * One attempt to hand the datacenter back, up to the commit of {@code unsealing}: check, rehearse, hold and copy.
 * Consul's servers stay sealed throughout, so any failure can abort and leave Praetor in charge. Each step
 * continues without a minority that lags far behind. Consul's next leader adds those servers again, but only as
 * non-voters, and autopilot may not promote a slow server for minutes. So the steps wait as long as they can afford.
 */
final class Handback {

    /** A server responds only after the snapshot that it may be installing. */
    private static final long CHECK_TIMEOUT = 20_000;

    /** How long a step waits at least for the other servers once a majority has responded. */
    private static final long GRACE = 5_000;

    /** Shorter, so that one slow server does not fail the rehearsal. */
    private static final long TIMED_GRACE = 2_000;

    static final long PAUSED_GRACE = 500;

    private static final long LONGEST_PAUSED_GRACE = 2_000;

    private final Context context;
    private final MoveRequest move;
    private final FollowerSync followers;
    private final Scope scope;
    private final List<ConsulServerLog> recorded;

    /** The servers that have installed every snapshot so far. Any other may still receive a delayed one. */
    private List<ConsulServerLog> servers = List.of();

    private long lastLog;
    private boolean timed;
    private OptionalLong pausedAt = OptionalLong.empty();

    Handback(Context context, MoveRequest move, FollowerSync followers) {
        this.context = context;
        this.move = move;
        this.followers = followers;
        this.scope = context.newScope();
        this.recorded = context.store().record().servers();
    }

    void start() {
        context.progress().enter("check");
        callMajority(recorded, Scope.MESSAGE_TIMEOUT, Effects::inspect, views -> {
            views.servers().stream()
                    .takeWhile(_ -> scope.isOpen())
                    .forEach(server -> followers.watch().check(server, views.of(server)));
            if (scope.isOpen()) {
                proceedWith(views, this::readTerms);
            }
        });
    }

    private void proceedWith(Responses<?> responses, Runnable next) {
        servers = responses.servers();
        if (servers.size() < Context.majority(recorded)) {
            context.progress()
                    .fail(noMajority(responses.failures())
                            + "; start them on their old data directories and join them");
        } else {
            next.run();
        }
    }

    private void readTerms() {
        callMajority(
                servers,
                CHECK_TIMEOUT,
                Effects::readTerm,
                logs -> proceedWith(logs, () -> {
                    lastLog = logs.max(RaftResponse::lastLog);
                    followers.stop();
                    // In the old term, a delayed periodic snapshot could replace the final one.
                    context.store().reserveTerm(scope, logs.max(RaftResponse::term), this::rehearse);
                }));
    }

    private void rehearse(long term) {
        context.progress().enter("rehearse");
        servers.stream()
                .filter(context.heartbeats()::reaches)
                .forEach(server -> context.heartbeats().start(server, term));
        copy(term, () -> {
            timed = true;
            long started = context.now();
            copy(term, () -> decide(term, context.now() - started));
        });
    }

    private void decide(long term, long copyMs) {
        context.progress().rehearsed(copyMs);
        if (!move.allows(copyMs)) {
            abort(term, move.tooSlow(copyMs));
        } else if (move.dryRun()) {
            followers.start(term);
            context.progress().succeed();
        } else {
            hold(term);
        }
    }

    private void hold(long term) {
        context.progress().enter("hold");
        pausedAt = OptionalLong.of(context.now());
        scope.after(move.maxPauseMs(), () -> abort(term, move.exceeded()));
        context.store().hold(scope, () -> copyFinalState(term), reason -> abort(term, reason));
    }

    private void copyFinalState(long term) {
        context.progress().enter("copy");
        copy(term, () -> startLogs(term));
    }

    /**
     * Appends one more seal after the final snapshot, for two reasons. It shows that the logs accept entries, while an
     * abort is still possible. And it gives all logs a common entry, from which Consul's next leader can replicate. The
     * snapshot cannot serve as that entry: Consul's Raft library recognizes a snapshot's index only at the end of the
     * log. The leader would then send the snapshot again, which damages the follower's log.
     */
    private void startLogs(long term) {
        AppendEntries seal = context.seal(term, lastLog, term);
        callMajority(
                servers,
                Scope.MESSAGE_TIMEOUT,
                (effects, server) -> effects.append(server, seal).requireSuccess(),
                seals -> continueWith(term, lastLog + 1, seals, () -> commitUnsealing(term)));
    }

    private void commitUnsealing(long term) {
        scope.close();
        followers.watch().stop();
        context.progress().enter("unseal");
        context.store()
                .commit(
                        _ -> new MigrationRecord(MigrationRecord.UNSEALING, term, 0, lastLog, servers),
                        () -> new Unsealing(context, pausedAt).start());
    }

    private void copy(long term, Runnable next) {
        SnapshotTransfer.prepare(
                context,
                scope,
                term,
                lastLog,
                transfer -> install(term, transfer, next),
                reason -> abort(term, reason));
    }

    private void install(long term, SnapshotTransfer transfer, Runnable next) {
        String losses = transfer.state().losses();
        if (!losses.isEmpty()) {
            abort(term, losses + "; remove these, or upgrade Consul's servers");
            return;
        }
        // The final copy follows the hold, which stops the leader from admitting agents.
        String agents = transfer.state().agentsWithoutGossip();
        if (!agents.isEmpty()) {
            abort(
                    term,
                    "Consul does not support agents without gossip (" + agents + "); restart each with"
                            + " gossip_lan.enabled = true, or remove it with praetor leave or praetor force-leave");
            return;
        }
        callMajority(servers, transfer.timeout(), transfer::install, installs -> {
            installs.servers().forEach(server -> context.heartbeats().start(server, term));
            continueWith(term, transfer.index(), installs, next);
        });
    }

    private void continueWith(long term, long index, Responses<RaftResponse> responses, Runnable next) {
        servers = responses.servers();
        lastLog = index;
        if (servers.size() < Context.majority(recorded)) {
            abort(term, noMajority(responses.failures()));
        } else {
            next.run();
        }
    }

    private <R> void callMajority(
            List<ConsulServerLog> targets, long timeout, Scope.Request<R> request, Consumer<Responses<R>> next) {

        scope.callEnough(
                targets, Context.majority(recorded), timeout, took -> Math.max(grace(), took / 2), request, next);
    }

    /** During the pause, a step may spend a third of the time that {@code -max-pause} has left. */
    private long grace() {
        if (pausedAt.isEmpty()) {
            return timed ? TIMED_GRACE : GRACE;
        }
        long remaining = pausedAt.getAsLong() + move.maxPauseMs() - context.now();
        return Math.clamp(remaining / 3, PAUSED_GRACE, LONGEST_PAUSED_GRACE);
    }

    private String noMajority(String failures) {
        return "a majority of Consul's " + recorded.size() + " servers must be following (" + failures + ")";
    }

    private void abort(long term, String reason) {
        scope.close();
        Runnable resume = () -> {
            followers.start(term);
            context.progress().fail(reason + ". Praetor is still in charge");
        };
        if (pausedAt.isPresent()) {
            context.store().release(resume);
        } else {
            resume.run();
        }
    }
}

package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.operator.RaftStats;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * The phase {@code sealing}: Praetor has the state up to the cut, and accepts no writes. It ends when a majority of
 * Consul's servers accepts the seal in one term, or when Consul elects a leader.
 */
final class Sealing {

    /** Covers Consul's default heartbeat and election timeouts. */
    private static final long ELECTION_WAIT = 25_000;

    private static final long RETRY_DELAY = 1_000;

    private final Context context;
    private final Following following;
    private final OptionalLong pausedAt;
    private final List<ConsulServerLog> servers;
    private final Scope scope;

    Sealing(Context context, Following following, OptionalLong pausedAt) {
        this.context = context;
        this.following = following;
        this.pausedAt = pausedAt;
        this.servers = context.ledger().record().servers();
        this.scope = context.newScope();
    }

    /**
     * Seals servers that were fenced in the recorded term and had unchanged logs. A seal replaces an earlier one: a server
     * can undo only its last configuration, so it would stay sealed if a Consul leader removed two.
     */
    void seal(List<ConsulServerLog> unchanged) {
        long term = term();
        Scope sealing = context.newScope();
        Responses<RaftResponse> seals = new Responses<>();
        Runnable decide = () -> {
            if (seals.servers().size() == Context.majority(servers)) {
                sealing.close();
                activate();
            } else if (seals.count() == unchanged.size()) {
                retry("the seal failed on " + seals.failures(), RETRY_DELAY);
            }
        };
        for (ConsulServerLog server : unchanged) {
            AppendEntries seal = AppendEntries.configuration(
                    term, server.lastIndex(), server.lastTerm(), term, List.of(context.self()));
            sealing.call(
                    Scope.MESSAGE_TIMEOUT,
                    effects -> Responses.accepted(effects.append(server, seal)),
                    response -> {
                        seals.add(server, response);
                        decide.run();
                    },
                    reason -> {
                        seals.addFailure(server, reason);
                        decide.run();
                    });
        }
    }

    /** Continues after a failure or a change of leader. */
    void recover() {
        scope.callEach(servers, Effects::stats, stats -> {
            if (stats.max(RaftStats::lastTerm) > term()) {
                returnToStandby();
            } else {
                scope.callEach(
                        stats.servers(),
                        (effects, server) -> effects.append(server, AppendEntries.readTerm()),
                        this::reserveTerm);
            }
        });
    }

    private void reserveTerm(Responses<RaftResponse> terms) {
        if (terms.servers().size() < Context.majority(servers)) {
            retry(
                    "only " + terms.servers().size() + " of " + servers.size()
                            + " Consul servers respond; start the others",
                    RETRY_DELAY);
            return;
        }
        // All seals are whole steps apart, which tells them from the first entry of a Consul leader.
        long steps = Math.ceilDiv(terms.max(RaftResponse::term) - term(), Ledger.TERM_STEP);
        context.ledger().reserveTerm(scope, term() + steps * Ledger.TERM_STEP, term -> fence(terms.servers(), term));
    }

    private void fence(List<ConsulServerLog> reachable, long term) {
        scope.callEach(
                reachable,
                (effects, server) -> Responses.accepted(effects.append(server, AppendEntries.fence(term))),
                fences -> {
                    fences.servers().forEach(server -> context.heartbeats().start(server, term));
                    scope.callEach(fences.servers(), Effects::stats, stats -> compareLogs(fences, stats));
                });
    }

    private void compareLogs(Responses<RaftResponse> fences, Responses<RaftStats> stats) {
        // The statistics omit an installed snapshot, but the fence response includes it.
        List<ConsulServerLog> unchanged = stats.servers(
                server -> stats.of(server).lastIndex() == fences.of(server).lastLog()
                        && (isAsRecorded(server, stats.of(server)) || isSealed(server, stats.of(server))));
        if (unchanged.size() >= Context.majority(servers)) {
            seal(unchanged);
            return;
        }
        context.heartbeats().stop();
        List<ConsulServerLog> candidates = stats.servers(server -> !isSealed(server, stats.of(server))).stream()
                .sorted(Comparator.comparing(
                        stats::of,
                        Comparator.comparingLong(RaftStats::lastTerm)
                                .thenComparingLong(RaftStats::lastIndex)
                                .reversed()))
                .toList();
        long delay = unchanged.size() < stats.servers().size() ? ELECTION_WAIT : RETRY_DELAY;
        context.startElection(scope, candidates, () -> retry("waiting for Consul to elect a leader", delay));
    }

    private static boolean isAsRecorded(ConsulServerLog recorded, RaftStats log) {
        return log.lastIndex() == recorded.lastIndex() && log.lastTerm() == recorded.lastTerm();
    }

    private boolean isSealed(ConsulServerLog recorded, RaftStats log) {
        return log.lastIndex() == recorded.lastIndex() + 1
                && log.lastTerm() > recorded.lastTerm()
                && (term() - log.lastTerm()) % Ledger.TERM_STEP == 0;
    }

    private void retry(String reason, long delay) {
        context.heartbeats().stop();
        context.progress().stall(reason);
        Scope waiting = context.newScope();
        ElectionWatch.start(waiting, context.ledger().record(), this::returnToStandby);
        waiting.after(delay, () -> {
            waiting.close();
            recover();
        });
    }

    private void activate() {
        context.progress().enter("activate");
        context.endPause(MigrationRecord.ACTIVE, pausedAt, () -> {
            following.start(term());
            context.progress().succeed();
        });
    }

    private void returnToStandby() {
        context.endPause(
                MigrationRecord.STANDBY,
                pausedAt,
                () -> context.progress().fail("Consul elected a leader before it was sealed, and is still in charge"));
    }

    private long term() {
        return context.ledger().record().term();
    }
}

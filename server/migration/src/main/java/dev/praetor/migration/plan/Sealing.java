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
 * The phase {@code sealing}: Praetor has Consul's state up to the cut, and tries to stop Consul's elections for good.
 * The package description defines the terms and gives the proof.
 *
 * <p>Sealing races with Consul's next election, and only one of them can reach a majority. The phase ends only with
 * evidence of the winner. A timeout is no evidence, because a seal may have arrived although its response was lost.
 *
 * <pre>
 *   Takeover --&gt; seal -------- a majority accepts in one term --------&gt; active
 *                ^  |
 *     a majority |  | too few accept
 *   is unchanged |  v
 *   new leader --&gt; recover ---- a log has an entry in a newer term ----&gt; standby
 *                ^  |
 *                +--+ neither: stop the heartbeats, so that Consul can elect, and wait
 * </pre>
 *
 * Recovery fences in a new term before it compares the logs with the record. Without that fence, a Consul leader could
 * acknowledge a write between the comparison and the seal. Seals from earlier terms do not count toward the majority,
 * because a Consul leader may have removed them since.
 */
final class Sealing {

    /** Covers Consul's default heartbeat and election timeouts. */
    private static final long ELECTION_WAIT = 25_000;

    private static final long RETRY_DELAY = 1_000;

    private final Context context;
    private final Runnable afterActive;
    private final OptionalLong pausedAt;
    private final List<ConsulServerLog> servers;
    private final Scope scope;

    Sealing(Context context, OptionalLong pausedAt, Runnable afterActive) {
        this.context = context;
        this.afterActive = afterActive;
        this.pausedAt = pausedAt;
        this.servers = context.store().record().servers();
        this.scope = context.newScope();
    }

    /**
     * Seals servers that were fenced in the recorded term and had unchanged logs.
     *
     * <p>The seal goes directly after the recorded end of the log, where it overwrites any earlier seal. Seals must not
     * pile up: a server remembers only its last two configurations. If a Consul leader removed two seals from its log,
     * it would fall back to the first seal instead of Consul's voters.
     */
    void seal(List<ConsulServerLog> unchanged) {
        long term = term();
        Scope sealing = context.newScope();
        Scope.Request<RaftResponse> seal = (effects, server) -> {
            AppendEntries entry = context.seal(term, server.lastIndex(), server.lastTerm());
            return effects.append(server, entry).requireSuccess();
        };
        sealing.collect(unchanged, Scope.MESSAGE_TIMEOUT, seal, (_, seals) -> {
            if (seals.servers().size() == Context.majority(servers)) {
                sealing.close();
                activate(seals.servers());
            } else if (seals.count() == unchanged.size()) {
                retry("the seal failed on " + seals.failures(), RETRY_DELAY);
            }
        });
    }

    /** Continues after a failure or a change of leader. */
    void recover() {
        scope.callEach(servers, Effects::stats, stats -> {
            if (stats.max(RaftStats::lastTerm) > term()) {
                returnToStandby();
            } else {
                scope.callEach(stats.servers(), Effects::readTerm, this::reserveTerm);
            }
        });
    }

    private void reserveTerm(Responses<RaftResponse> terms) {
        if (terms.servers().size() < Context.majority(servers)) {
            retry(
                    "only " + terms.servers().size() + " of " + servers.size()
                            + " Consul servers respond; start the others or, if they are lost, run praetor migrate"
                            + " resolve",
                    RETRY_DELAY);
            return;
        }
        // Round up, so that all terms of this takeover differ by multiples of TERM_STEP, as isSealed requires.
        long steps = Math.ceilDiv(terms.max(RaftResponse::term) - term(), MigrationStore.TERM_STEP);
        context.store()
                .reserveTerm(scope, term() + steps * MigrationStore.TERM_STEP, term -> fence(terms.servers(), term));
    }

    private void fence(List<ConsulServerLog> reachable, long term) {
        scope.callEach(
                reachable,
                (effects, server) ->
                        effects.append(server, AppendEntries.fence(term)).requireSuccess(),
                fences -> {
                    fences.servers().forEach(server -> context.heartbeats().start(server, term));
                    scope.callEach(fences.servers(), Effects::stats, stats -> compareLogs(fences, stats));
                });
    }

    private void compareLogs(Responses<RaftResponse> fences, Responses<RaftStats> stats) {
        // A snapshot from a Consul leader also changes a server. It shows only in the fence response's last index.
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
        // A changed log suggests that Consul is electing, and another fence would interrupt that.
        long delay = unchanged.size() < stats.servers().size() ? ELECTION_WAIT : RETRY_DELAY;
        context.startElection(scope, candidates, () -> retry("waiting for Consul to elect a leader", delay));
    }

    private static boolean isAsRecorded(ConsulServerLog recorded, RaftStats log) {
        return log.lastIndex() == recorded.lastIndex() && log.lastTerm() == recorded.lastTerm();
    }

    /**
     * Returns whether the log is as recorded, plus one seal. A new Consul leader also appends exactly one entry, and
     * Consul reports only an entry's index and term, so the term must tell them apart. Seals have terms such as 1007
     * and 2007, a multiple of {@link MigrationStore#TERM_STEP} apart. An election after a fence has a term such as
     * 1008.
     */
    private boolean isSealed(ConsulServerLog recorded, RaftStats log) {
        return log.lastIndex() == recorded.lastIndex() + 1
                && log.lastTerm() > recorded.lastTerm()
                && (term() - log.lastTerm()) % MigrationStore.TERM_STEP == 0;
    }

    private void retry(String reason, long delay) {
        context.heartbeats().stop();
        context.progress().stall(reason);
        Scope waiting = context.newScope();
        ElectionWatch.start(waiting, context.store().record(), this::returnToStandby);
        waiting.after(delay, () -> {
            waiting.close();
            recover();
        });
    }

    /** A server that may have missed the seal may also have entries from a Consul leader between two attempts. */
    private void activate(List<ConsulServerLog> sealed) {
        context.progress().enter("activate");
        List<ConsulServerLog> logs = servers.stream()
                .map(server -> sealed.contains(server) ? server : server.withLastTerm(term()))
                .toList();

        context.store()
                .commit(
                        old -> old.withPhase(MigrationRecord.ACTIVE).withServers(logs),
                        () -> context.store()
                                .commitPhase(
                                        MigrationRecord.ACTIVE,
                                        context.now() - pausedAt.orElse(context.now()),
                                        afterActive));
    }

    private void returnToStandby() {
        context.endPause(
                MigrationRecord.STANDBY,
                pausedAt,
                () -> context.progress().fail("Consul elected a leader before it was sealed, and is still in charge"));
    }

    private long term() {
        return context.store().record().term();
    }
}

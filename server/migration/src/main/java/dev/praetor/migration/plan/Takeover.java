package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.TakeoverCheck;
import dev.praetor.model.operator.RaftStats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to take over, up to the commit of {@code sealing}: check, rehearse, hold, fence, cut, and bring Praetor's
 * state to the cut. {@link LogMethod} does the rehearsal and that last step; if it cannot, the whole state is copied
 * during the pause. Each method is a step that names its successor. None of them seals, so any failure can abort and
 * leave Consul in charge.
 */
final class Takeover {

    private static final long CHECK_TIMEOUT = 60_000;
    private static final long SNAPSHOT_RETRY_DELAY = 20;
    private static final long SEALING_COMMIT_TIMEOUT = 10_000;
    private static final long ELECTION_TIMEOUT = 30_000;

    /** Lets a new Consul leader reach its followers, and clients finish the requests that were held. */
    private static final long SETTLE_DELAY = 1_000;

    /** How many pauses may end without a usable tail before the full copy is tried. */
    private static final int MAX_TAILS = 3;

    private final Context context;
    private final MoveRequest move;
    private final FollowerSync followers;
    private final Copies copies;

    /** Replaced when a pause ends without a result. */
    private Scope scope;

    /** Null unless Consul's log is being followed. */
    private @Nullable LogMethod replica;

    private int failedTails;

    /** Consul's voters, with the longest log first once that is known. */
    private List<ConsulServerLog> servers = List.of();

    private OptionalLong pausedAt = OptionalLong.empty();
    private boolean fenced;

    Takeover(Context context, MoveRequest move, FollowerSync followers) {
        this.context = context;
        this.move = move;
        this.followers = followers;
        this.copies = new Copies(context);
        this.scope = context.newScope();
    }

    void start() {
        context.progress().enter("check");
        scope.call(
                CHECK_TIMEOUT,
                Effects::preflight,
                voters -> {
                    servers = voters;
                    replica = new LogMethod(
                            context,
                            move,
                            voters,
                            copies,
                            new LogMethod.Outcomes(this::compareLogs, this::fallBack, this::abort));
                    replica.start();
                },
                this::abort);
    }

    private void fallBack(String reason) {
        stopFollowing();
        context.progress().choose(MigrationStatus.COPY, reason);
        rehearse();
    }

    /** Times the full copy, unless that has been done. A slow first copy is repeated, because the JVM was cold. */
    private void rehearse() {
        if (copies.rehearsals() > 1
                || (copies.rehearsals() == 1 && move.allows(context.progress().rehearsalMs()))) {
            compareLogs();
            return;
        }
        context.progress().enter("rehearse");
        copies.rehearse(scope, servers.getFirst(), 0, _ -> rehearse(), this::abort);
    }

    /** Finds a server that would fail the cut, before that costs Consul an election. */
    private void compareLogs() {
        callAll("Status.RaftStats", Effects::stats, stats -> {
            List<ConsulServerLog> behind =
                    stats.servers(server -> stats.of(server).lastTerm() < stats.max(RaftStats::lastTerm));
            if (behind.isEmpty()) {
                readTerms();
            } else {
                abort(behind.getFirst().name() + " has not caught up with Consul's leader; try again");
            }
        });
    }

    private void readTerms() {
        callAll("a Raft request", Effects::readTerm, terms -> {
            long copyMs = context.progress().rehearsalMs();
            if (replica == null && !move.allows(copyMs)) {
                abort(move.tooSlow(copyMs) + ". The state must be copied during the pause, because "
                        + context.progress().methodReason());
            } else if (move.dryRun()) {
                stopFollowing();
                context.progress().succeed();
            } else {
                sortByLog(terms);
                redirectPeers(() -> context.store().reserveTerm(scope, terms.max(RaftResponse::term), this::refresh));
            }
        });
    }

    private void redirectPeers(Runnable next) {
        scope.call(
                CHECK_TIMEOUT,
                effects -> {
                    effects.redirectPeers();
                    return true;
                },
                _ -> next.run(),
                this::abort);
    }

    private void refresh(long term) {
        if (replica == null) {
            hold(term);
        } else {
            replica.refresh(() -> hold(term));
        }
    }

    private void hold(long term) {
        context.progress().enter("hold");
        pausedAt = OptionalLong.of(context.now());
        scope.after(move.maxPauseMs(), () -> abort(move.exceeded()));
        context.store().hold(scope, () -> fence(term), this::abort);
    }

    private void fence(long term) {
        context.progress().enter("fence");
        fenced = true;
        scope.callEach(
                servers,
                (effects, server) ->
                        effects.append(server, AppendEntries.fence(term)).requireSuccess(),
                fences -> {
                    sortByLog(fences);
                    if (fences.hasFailures()) {
                        abort("the fence failed on " + fences.failures());
                        return;
                    }
                    servers.forEach(server -> context.heartbeats().start(server, term));
                    context.progress().enter("cut");
                    callAll("Status.RaftStats", Effects::stats, stats -> cut(term, fences, stats));
                });
    }

    /** Computes the cut, provided that all logs end in one term of Consul's and have not moved since the fence. */
    private void cut(long term, Responses<RaftResponse> fences, Responses<RaftStats> stats) {
        long lastTerm = stats.max(RaftStats::lastTerm);
        List<ConsulServerLog> logs = new ArrayList<>();
        for (ConsulServerLog server : servers) {
            RaftStats log = stats.of(server);
            if (log.lastTerm() != lastTerm
                    || lastTerm >= term
                    || log.lastIndex() != fences.of(server).lastLog()) {
                abort("the log of " + server.name() + " has not settled (index " + log.lastIndex() + ", term "
                        + log.lastTerm() + "); try again");
                return;
            }
            logs.add(new ConsulServerLog(server.id(), server.name(), server.address(), log.lastIndex(), lastTerm));
        }
        servers = List.copyOf(logs);
        // The logs are prefixes of the first and are sorted by length, so a majority has this index.
        long cut = servers.get(Context.majority(servers) - 1).lastIndex();
        callAll("reading the Raft configuration", Effects::voters, voters -> {
            Set<String> ids = servers.stream().map(ConsulServerLog::id).collect(Collectors.toSet());
            if (!servers.stream().allMatch(server -> voters.of(server).equals(ids))) {
                abort("Consul's voters changed after the preflight; try again");
            } else if (replica == null) {
                commitCut(term, cut);
            } else {
                replica.applyTail(cut, lastTerm, () -> commitSealing(term, cut), this::retry);
            }
        });
    }

    /** A snapshot has only applied entries, and a server applies only those that a leader declares committed. */
    private void commitCut(long term, long cut) {
        ConsulServerLog longest = servers.getFirst();
        AppendEntries commit = AppendEntries.commit(term, longest.lastIndex(), longest.lastTerm(), cut);
        scope.call(
                Scope.MESSAGE_TIMEOUT,
                effects -> effects.append(longest, commit).requireSuccess(),
                _ -> copyCut(term, cut),
                reason -> abort("could not commit index " + cut + " on " + longest.name() + ": " + reason));
    }

    /** Repeats the copy until the server has applied the cut, which it does in the background. */
    private void copyCut(long term, long cut) {
        context.progress().enter("copy");
        Consumer<Long> next = index -> {
            if (index < cut) {
                scope.after(SNAPSHOT_RETRY_DELAY, () -> copyCut(term, cut));
            } else if (index > cut) {
                abort("Consul committed index " + index + " after the cut at " + cut + "; try again");
            } else {
                commitSealing(term, cut);
            }
        };
        copies.copy(scope, servers.getFirst(), cut, next, this::abort);
    }

    /** Ends a pause whose tail was unusable, and prepares another once Consul has a leader. */
    private void retry(String reason) {
        failedTails++;
        resumeConsul(() -> {
            pausedAt = OptionalLong.empty();
            fenced = false;
            scope = context.newScope();
            context.progress().enter("elect");
            context.progress().stall(reason + "; trying again");
            Scope electing = context.newScope();
            electing.after(ELECTION_TIMEOUT, () -> {
                electing.close();
                abort(reason + ", and Consul has not elected a leader since; check its servers");
            });
            ElectionWatch.start(
                    electing,
                    servers,
                    context.store().record().term(),
                    () -> scope.after(SETTLE_DELAY, () -> prepareAgain(reason)));
        });
    }

    private void prepareAgain(String reason) {
        if (replica != null && failedTails < MAX_TAILS) {
            replica.resume();
        } else {
            fallBack("the end of the log was unusable in " + MAX_TAILS + " pauses; the last time, " + reason);
        }
    }

    private void commitSealing(long term, long cut) {
        scope.close();
        stopFollowing();
        context.progress().enter("seal");
        // A leader that cannot commit must not keep Consul fenced.
        Scope committing = context.newScope();
        committing.after(SEALING_COMMIT_TIMEOUT, context.heartbeats()::stop);
        context.store()
                .commit(
                        _ -> new MigrationRecord(MigrationRecord.SEALING, term, 0, cut, servers, TakeoverCheck.STARTED),
                        () -> {
                            committing.close();
                            new Sealing(context, pausedAt, new FinalCheck(context, followers, copies)::start)
                                    .seal(servers);
                        });
    }

    private <R> void callAll(String description, Scope.Request<R> request, Consumer<Responses<R>> next) {
        scope.callEach(servers, request, responses -> {
            if (responses.hasFailures()) {
                abort(description + " failed on " + responses.failures());
            } else {
                next.accept(responses);
            }
        });
    }

    /** Orders the servers by descending log length, and drops those that did not respond. */
    private void sortByLog(Responses<RaftResponse> responses) {
        servers = responses.servers().stream()
                .sorted(Comparator.comparingLong(server -> -responses.of(server).lastLog()))
                .toList();
    }

    private void stopFollowing() {
        if (replica != null) {
            replica.close();
            replica = null;
        }
    }

    private void abort(String reason) {
        scope.close();
        stopFollowing();
        if (pausedAt.isEmpty()) {
            context.progress().fail(reason);
        } else {
            resumeConsul(() -> context.progress().fail(reason + ". Consul is still in charge"));
        }
    }

    private void resumeConsul(Runnable next) {
        scope.close();
        context.heartbeats().stop();
        context.startElection(
                context.newScope(),
                fenced ? servers : List.of(),
                () -> context.store().release(next));
    }
}

package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;
import java.util.OptionalLong;

/** One attempt to hand the datacenter back, up to the phase {@code unsealing}. Any failure leaves Praetor in charge. */
final class Handback {

    /** A server responds only after the snapshot that it may be installing. */
    private static final long CHECK_TIMEOUT = 20_000;

    private final Context context;
    private final Order order;
    private final Following following;
    private final Scope scope;
    private final List<ConsulServerLog> recorded;

    /** The servers that have installed every snapshot so far. Any other may still receive a delayed one. */
    private List<ConsulServerLog> servers = List.of();

    private long lastLog;
    private OptionalLong pausedAt = OptionalLong.empty();

    Handback(Context context, Order order, Following following) {
        this.context = context;
        this.order = order;
        this.following = following;
        this.scope = context.newScope();
        this.recorded = context.ledger().record().servers();
    }

    void start() {
        context.progress().enter("check");
        scope.callEach(
                recorded,
                CHECK_TIMEOUT,
                (effects, server) -> effects.append(server, AppendEntries.readTerm()),
                logs -> {
                    servers = logs.servers();
                    lastLog = logs.max(RaftResponse::lastLog);
                    if (servers.size() < Context.majority(recorded)) {
                        context.progress()
                                .fail(noMajority(logs.failures())
                                        + "; start them on their old data directories and join them");
                        return;
                    }
                    following.stop();
                    // In the old term, a delayed periodic snapshot could replace the final one.
                    context.ledger().reserveTerm(scope, logs.max(RaftResponse::term), this::rehearse);
                });
    }

    private void rehearse(long term) {
        context.progress().enter("rehearse");
        servers.stream()
                .filter(context.heartbeats()::reaches)
                .forEach(server -> context.heartbeats().start(server, term));
        copy(term, () -> {
            long started = context.now();
            copy(term, () -> decide(term, context.now() - started));
        });
    }

    private void decide(long term, long copyMs) {
        context.progress().rehearsed(copyMs);
        if (!order.allows(copyMs)) {
            abort(term, order.tooSlow(copyMs));
        } else if (order.dryRun()) {
            following.start(term);
            context.progress().succeed();
        } else {
            hold(term);
        }
    }

    private void hold(long term) {
        context.progress().enter("hold");
        pausedAt = OptionalLong.of(context.now());
        scope.after(order.maxPauseMs(), () -> abort(term, order.exceeded()));
        context.ledger()
                .hold(
                        scope,
                        () -> {
                            context.progress().enter("copy");
                            copy(term, () -> startLogs(term));
                        },
                        reason -> abort(term, reason));
    }

    /**
     * Repeats the seal after the snapshot. That shows that the logs accept entries while Praetor can still stay active.
     * It also gives Consul's leader a common entry to replicate from: a server cannot match a snapshot's index once its
     * log is longer, and receiving the snapshot again would damage its log.
     */
    private void startLogs(long term) {
        AppendEntries seal = AppendEntries.configuration(term, lastLog, term, List.of(context.self()));
        scope.callEach(
                servers,
                (effects, server) -> Responses.accepted(effects.append(server, seal)),
                seals -> continueWith(
                        term,
                        new Transfer(lastLog + 1, seals.servers(), seals.failures()),
                        () -> commitUnsealing(term)));
    }

    private void commitUnsealing(long term) {
        scope.close();
        context.progress().enter("unseal");
        context.ledger()
                .commit(
                        _ -> new MigrationRecord(MigrationRecord.UNSEALING, term, 0, lastLog, servers),
                        () -> new Unsealing(context, pausedAt).start());
    }

    private void copy(long term, Runnable next) {
        Transfer.send(context, scope, servers, term, lastLog, transfer -> continueWith(term, transfer, next));
    }

    private void continueWith(long term, Transfer transfer, Runnable next) {
        servers = transfer.servers();
        lastLog = transfer.index();
        if (servers.size() < Context.majority(recorded)) {
            abort(term, noMajority(transfer.failures()));
        } else {
            next.run();
        }
    }

    private String noMajority(String failures) {
        return "a majority of Consul's " + recorded.size() + " servers must be following (" + failures + ")";
    }

    private void abort(long term, String reason) {
        scope.close();
        Runnable resume = () -> {
            following.start(term);
            context.progress().fail(reason + ". Praetor is still in charge");
        };
        if (pausedAt.isPresent()) {
            context.ledger().release(resume);
        } else {
            resume.run();
        }
    }
}

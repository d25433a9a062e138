package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The phase {@code unsealing}: the recorded servers have the final snapshot, and become voters again. Once the first
 * unseal is sent, Consul may have a leader at any moment, so Praetor can never return to {@code active} from here. It
 * repeats the unseal and TimeoutNow until Consul has a leader.
 *
 * <p>The last index of a log shows how far that server is. At the recorded index, it is still sealed. One further, it
 * is unsealed. Beyond that, a Consul leader has written to it.
 */
final class Unsealing {

    /** TimeoutNow interrupts an election in progress, so it is repeated slowly. */
    private static final long RETRY_DELAY = 3_000;

    private final Context context;
    private final OptionalLong pausedAt;
    private final MigrationRecord record;
    private final List<RaftServer> voters;
    private final Scope scope;

    Unsealing(Context context, OptionalLong pausedAt) {
        this.context = context;
        this.pausedAt = pausedAt;
        this.record = context.store().record();
        this.voters = record.servers().stream()
                .map(server -> new RaftServer(server.id(), server.address()))
                .toList();
        this.scope = context.newScope();
    }

    void start() {
        ElectionWatch.start(scope, record, () -> {
            context.heartbeats().stop();
            context.endPause(MigrationRecord.STANDBY, pausedAt, context.progress()::succeed);
        });
        readLogs();
    }

    private void readLogs() {
        callMajority(record.servers(), Effects::readTerm, this::unseal);
    }

    private void unseal(Responses<RaftResponse> logs) {
        if (logs.max(RaftResponse::lastLog) > record.index() + 1) {
            // A leader has already appended an entry. It replicates the configuration, and TimeoutNow would depose it.
            scope.after(RETRY_DELAY, this::readLogs);
            return;
        }
        // Every attempt appends the same entry, in the recorded term, so that all logs agree. The message around it
        // uses the server's own term: a delayed TimeoutNow may have raised that, and a lower one would be rejected.
        callMajority(
                logs.servers(server -> logs.of(server).lastLog() == record.index()),
                (effects, server) -> effects.append(
                                server,
                                AppendEntries.configuration(
                                        logs.of(server).term(), record.index(), record.term(), record.term(), voters))
                        .requireSuccess(),
                appends -> elect(logs, appends.servers()));
    }

    /** Consul's next leader sends the configuration to a server that is left out here. */
    private void callMajority(
            List<ConsulServerLog> servers,
            Scope.Request<RaftResponse> request,
            Consumer<Responses<RaftResponse>> next) {
        int majority = Context.majority(record.servers());
        scope.callEnough(servers, majority, Scope.MESSAGE_TIMEOUT, _ -> Handback.PAUSED_GRACE, request, next);
    }

    private void elect(Responses<RaftResponse> logs, List<ConsulServerLog> appended) {
        context.heartbeats().stop();
        context.progress().enter("elect");
        List<ConsulServerLog> unsealed = logs.servers(
                server -> appended.contains(server) || logs.of(server).lastLog() > record.index());
        Runnable retry = () -> scope.after(RETRY_DELAY, this::readLogs);
        if (unsealed.size() < Context.majority(record.servers())) {
            context.progress()
                    .stall("only " + unsealed.size() + " of " + voters.size()
                            + " Consul servers can vote; start the others or, if they are lost, run praetor"
                            + " migrate resolve");
            retry.run();
        } else {
            context.startElection(scope, unsealed, retry);
        }
    }
}

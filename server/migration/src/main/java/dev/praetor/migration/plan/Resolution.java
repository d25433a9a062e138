package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code praetor migrate resolve}: the operator says which side is in charge, where the protocol cannot find out. The
 * other side's later writes are lost, which the operator has confirmed.
 */
final class Resolution {

    private final Context context;
    private final FollowerSync followers;

    Resolution(Context context, FollowerSync followers) {
        this.context = context;
        this.followers = followers;
    }

    /** Returns to {@code standby}, provided that Consul has a leader to relay to. A refusal keeps the phase. */
    void keepConsul(Runnable afterRefusal) {
        inspect(views -> {
            if (views.servers(server -> views.of(server).leads()).isEmpty()) {
                context.progress().fail("no Consul server is a leader; recover one with peers.json first");
                afterRefusal.run();
            } else {
                context.store().commitPhase(MigrationRecord.STANDBY, 0, context.progress()::succeed);
            }
        });
    }

    /**
     * Seals the servers that respond, replaces their state with Praetor's, and commits {@code active}. It commits
     * {@code conflict} first, so that a successor does not continue the switch, and a failure leaves that phase.
     */
    void keepPraetor() {
        context.store().commit(Resolution::stopped, () -> inspect(this::readTerms));
    }

    /** After {@code unsealing}, a log may end in the unseal, which must not pass for a Consul leader's entry. */
    private static MigrationRecord stopped(MigrationRecord old) {
        return old.withPhase(MigrationRecord.CONFLICT)
                .withServers(old.servers().stream()
                        .map(server -> old.phase().equals(MigrationRecord.UNSEALING)
                                ? server.withLastTerm(old.term())
                                : server)
                        .toList());
    }

    private void inspect(Consumer<Responses<ConsulView>> next) {
        Scope scope = context.newScope();
        scope.call(
                Scope.MESSAGE_TIMEOUT,
                Effects::liveServers,
                live -> scope.callEach(live, Effects::inspect, next),
                _ -> next.accept(new Responses<>()));
    }

    private void readTerms(Responses<ConsulView> views) {
        List<ConsulServerLog> recorded = context.store().record().servers();
        List<ConsulServerLog> strangers =
                views.servers(server -> views.of(server).leads()
                        && recorded.stream().noneMatch(known -> known.id().equals(server.id())));
        if (!strangers.isEmpty()) {
            fail(strangers.getFirst().name() + " leads a Consul cluster that was not part of the takeover; stop its"
                    + " servers");
            return;
        }
        Scope scope = context.newScope();
        scope.callEach(
                recorded,
                Effects::readTerm,
                terms -> context.store()
                        .reserveTerm(
                                scope, terms.max(RaftResponse::term), term -> fence(scope, terms.servers(), term)));
    }

    /** A Consul leader appends until it is deposed, and the snapshot must lie beyond its log. */
    private void fence(Scope scope, List<ConsulServerLog> servers, long term) {
        scope.callEach(
                servers,
                (effects, server) ->
                        effects.append(server, AppendEntries.fence(term)).requireSuccess(),
                fences -> {
                    if (fences.hasFailures()) {
                        fail("the fence failed on " + fences.failures());
                    } else if (servers.isEmpty()) {
                        activate(term);
                    } else {
                        servers.forEach(server -> context.heartbeats().start(server, term));
                        SnapshotTransfer.prepare(
                                context,
                                scope,
                                term,
                                fences.max(RaftResponse::lastLog),
                                transfer -> overwrite(scope, servers, transfer),
                                this::fail);
                    }
                });
    }

    private void overwrite(Scope scope, List<ConsulServerLog> servers, SnapshotTransfer transfer) {
        scope.callEach(servers, transfer.timeout(), transfer::overwrite, installs -> {
            if (installs.hasFailures()) {
                fail("could not replace the state on " + installs.failures());
            } else {
                activate(transfer.request().term());
            }
        });
    }

    private void activate(long term) {
        context.store().commitPhase(MigrationRecord.ACTIVE, 0, () -> {
            followers.start(term);
            context.progress().succeed();
        });
    }

    private void fail(String reason) {
        context.heartbeats().stop();
        context.progress().fail(reason + ". Praetor accepts no writes until you repeat the command");
    }
}

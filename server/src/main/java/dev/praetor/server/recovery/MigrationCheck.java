package dev.praetor.server.recovery;

import dev.praetor.base.Lists;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.MismatchTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListNodeChecks;
import dev.praetor.state.catalog.ListNodeServices;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.table.Scope;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports a migration from Consul that has not finished. Stateless. */
final class MigrationCheck {
    private static final String ID = "migration";

    private MigrationCheck() {}

    static Optional<Finding> of(StateSnapshot state, Collection<Member> members) {
        return of(
                MigrationStateModule.read(state),
                members,
                server -> ServerRegistrations.of(
                        server,
                        Lists.orEmpty(new ListNodeServices(Scope.LOCAL, server)
                                .run(state)
                                .value()
                                .services()),
                        new ListNodeChecks(Scope.LOCAL, server).run(state).value()));
    }

    static Optional<Finding> of(
            @Nullable StoredMigration migration,
            Collection<Member> members,
            Function<String, ServerRegistrations> registrations) {
        List<String> mismatches = MismatchTag.describe(members);
        if (!mismatches.isEmpty() && (migration == null || migration.isIn(MigrationRecord.STANDBY))) {
            return Optional.of(Finding.fail(
                    ID,
                    String.join(". ", mismatches),
                    "Read that standby's log, set Consul's value and restart it; or remove it with: praetor"
                            + " force-leave -prune NAME"));
        }
        if (migration == null) {
            return Optional.empty();
        }
        String phase = migration.progress().phase();
        return switch (phase) {
            case MigrationRecord.ACTIVE -> remainingServers(members, registrations);
            case MigrationRecord.STANDBY ->
                Optional.of(Finding.warn(
                        ID,
                        "Praetor's servers are on standby, and Consul is in charge",
                        "Take over with: praetor migrate run"));
            case MigrationRecord.CONFLICT ->
                Optional.of(Finding.fail(
                        ID,
                        "Praetor has stopped accepting writes, because Consul may have accepted writes of its own",
                        "Choose a side with: praetor migrate resolve -keep=consul or -keep=praetor"));
            default ->
                Optional.of(Finding.fail(
                        ID,
                        "Writes are paused in the phase " + phase,
                        "Keep a majority of both Consul's and Praetor's servers running; see: praetor migrate status."
                                + " If Consul's is lost for good, run: praetor migrate resolve"));
        };
    }

    private static Optional<Finding> remainingServers(
            Collection<Member> members, Function<String, ServerRegistrations> registrations) {
        List<String> names = members.stream()
                .filter(member -> member.tag("role").equals(Pools.SERVER_ROLE)
                        && !PraetorTag.isSet(member)
                        && member.status() != MemberStatus.LEFT)
                .map(Member::name)
                .sorted()
                .toList();
        String registered =
                ServerRegistrations.describe(names.stream().map(registrations).toList());
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warn(
                        ID,
                        "Praetor is in charge, but these Consul servers remain and serve outdated stale reads: "
                                + String.join(", ", names) + (registered.isEmpty() ? "" : ". " + registered),
                        (registered.isEmpty() ? "" : ServerRegistrations.ADVICE + ". ")
                                + "Retire each with consul leave, or praetor force-leave NAME if it has stopped, and"
                                + " keep its data directory"));
    }
}

package dev.praetor.server.recovery;

import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.MismatchTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.ServerRegistrations;
import dev.praetor.model.migration.StoredMigration;
import dev.praetor.model.migration.TakeoverCheck;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListNodeChecks;
import dev.praetor.state.catalog.ListNodeServices;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.table.Scope;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports a migration from Consul that has not finished. Stateless. */
final class MigrationCheck {

    private MigrationCheck() {}

    static Optional<Observation> of(StateSnapshot state, Collection<Member> members) {
        return of(
                MigrationStateModule.read(state),
                members,
                server -> ServerRegistrations.of(
                        server,
                        new ListNodeServices(Scope.LOCAL, server)
                                .run(state)
                                .value()
                                .servicesOf(server),
                        new ListNodeChecks(Scope.LOCAL, server).run(state).value()));
    }

    static Optional<Observation> of(
            @Nullable StoredMigration migration,
            Collection<Member> members,
            Function<String, ServerRegistrations> registrations) {
        List<String> mismatches = MismatchTag.describe(members);
        if (!mismatches.isEmpty() && (migration == null || migration.isIn(MigrationRecord.STANDBY))) {
            return Optional.of(
                    Problem.STANDBY_MISMATCH.observed(String.join(". ", mismatches), MismatchTag.names(members)));
        }
        if (migration == null) {
            return Optional.empty();
        }
        String phase = migration.progress().phase();
        return switch (phase) {
            case MigrationRecord.ACTIVE -> remainingServers(members, registrations);
            case MigrationRecord.STANDBY ->
                Optional.of(Problem.STANDBY.observed("Praetor's servers are on standby, and Consul is in charge"));
            case MigrationRecord.CONFLICT ->
                Optional.of(Problem.MIGRATION_CONFLICT.observed(
                        "Praetor has stopped accepting writes, because Consul may have accepted writes of its own"));
            default -> Optional.of(Problem.MIGRATION_PAUSED.observed("Writes are paused in the phase " + phase));
        };
    }

    /** Reports a takeover whose result differs from Consul's final state, or could not be compared with it. */
    static Optional<Observation> ofFinalCheck(@Nullable StoredMigration migration) {
        return Optional.ofNullable(migration)
                .filter(stored -> stored.isIn(MigrationRecord.ACTIVE))
                .map(stored -> stored.progress().check())
                .filter(TakeoverCheck::failed)
                .map(check -> Problem.TAKEOVER_UNVERIFIED.observed(check.describe()));
    }

    private static Optional<Observation> remainingServers(
            Collection<Member> members, Function<String, ServerRegistrations> registrations) {
        List<Member> remaining = members.stream()
                .filter(member -> member.tag("role").equals(Pools.SERVER_ROLE)
                        && !PraetorTag.isSet(member)
                        && member.status() != MemberStatus.LEFT)
                .sorted(Comparator.comparing(Member::name))
                .toList();
        if (remaining.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = remaining.stream().map(Member::name).toList();
        String message = "Praetor is in charge, but these Consul servers remain and serve outdated stale reads: "
                + String.join(", ", names);
        String registered =
                ServerRegistrations.describe(names.stream().map(registrations).toList());
        List<String> stopped = remaining.stream()
                .filter(member -> member.status() == MemberStatus.FAILED)
                .map(Member::name)
                .toList();
        return Optional.of(
                registered.isEmpty()
                        ? Problem.CONSUL_SERVERS_REMAIN.observed(message, stopped)
                        : Problem.CONSUL_SERVERS_IN_USE.observed(message + ". " + registered, stopped));
    }
}

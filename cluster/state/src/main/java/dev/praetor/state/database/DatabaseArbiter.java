package dev.praetor.state.database;

import static dev.praetor.state.database.DatabaseTables.DATABASES;

import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.lifecycle.CheckStore;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Records the facts that a command has written, and reviews the systems that it affects. Runs on the apply thread. */
public final class DatabaseArbiter {

    private final Transaction transaction;
    private final Set<String> systems = new TreeSet<>();

    private DatabaseArbiter(Transaction transaction) {
        this.transaction = transaction;
    }

    public static void afterCommand(Record request, Transaction transaction) {
        if (UsedFeatures.raisesTo(request, ClusterVersion.V5)) {
            rebuild(transaction);
            return;
        }
        DatabaseArbiter arbiter = new DatabaseArbiter(transaction);
        List<Change<?>> changes = transaction.changes();
        int written = changes.size();
        for (int position = 0; position < written; position++) {
            Change<?> change = changes.get(position);
            if (request instanceof DeregisterRequest removal
                    && change.before() instanceof HealthCheck check
                    && removal.serviceId().isEmpty()
                    && Exclusions.isId(removal.checkId())
                    && check.checkId().equals(removal.checkId())) {
                arbiter.forgetTimeline(check);
            }
            arbiter.notice(change.before());
            arbiter.notice(change.after());
        }
        arbiter.review();
    }

    /** Derives everything from the catalog, whose checks were written before version 5 or come from a snapshot. */
    public static void rebuild(Transaction transaction) {
        if (!UsedFeatures.version(transaction).includes(ClusterVersion.V5)) {
            return;
        }
        DatabaseArbiter arbiter = new DatabaseArbiter(transaction);
        // A restored output may lack facts, as a full server's does. So keep the known facts of the checks that still
        // exist.
        for (Database known :
                transaction.table(DATABASES).rows().prefix(new byte[0]).toList()) {
            arbiter.record(known.node(), known.serviceId(), known.checkId());
        }
        for (HealthCheck check : transaction
                .table(CatalogTables.CHECKS)
                .rows()
                .prefix(new KeyBuilder().build())
                .toList()) {
            if (Exclusions.isId(check.checkId())) {
                new CheckStore(transaction).delete(check.node(), check.checkId());
            } else {
                arbiter.notice(check);
            }
        }
        arbiter.review();
    }

    /** Returns the service of each primary that runs, but is excluded in favor of another. */
    public static List<String> extraPrimaries(StateReader state) {
        return state.table(DATABASES).rows().prefix(new byte[0]).toList().stream()
                .filter(each -> each.report().isPrimary() && !each.listed() && SystemReview.isRunning(state, each))
                .map(Database::service)
                .toList();
    }

    private void review() {
        systems.forEach(system -> new SystemReview(transaction, system).run());
    }

    private void forgetTimeline(HealthCheck exclusion) {
        Database database = find(
                exclusion.node(), exclusion.serviceId(), exclusion.checkId().substring(Exclusions.PREFIX.length()));
        if (database != null && database.report().isPrimary()) {
            transaction.remove(
                    DatabaseTables.TIMELINES,
                    DatabaseTables.timelineKey(
                            database.service(), database.report().system()));
        }
    }

    private void notice(@Nullable Object row) {
        if (row instanceof HealthCheck check && check.type().equals(DatabaseReport.CHECK_TYPE)) {
            record(check.node(), check.serviceId(), check.checkId());
        }
        if (transaction.table(DATABASES).rows().size() == 0) {
            return;
        }
        if (row instanceof HealthCheck check) {
            touch(check.node(), check.serviceId());
            if (Exclusions.isId(check.checkId())) {
                // It may belong to a sidecar.
                notice(CatalogReads.service(transaction, check.node(), check.serviceId()));
            }
        } else if (row instanceof ServiceInstance instance
                && instance.service().kind().equals("connect-proxy")) {
            // The proxy may have a new destination. The review restores the exclusions that still apply.
            CatalogReads.checks(transaction, instance.node(), instance.service().id()).stream()
                    .filter(check -> Exclusions.isId(check.checkId()))
                    .forEach(check -> new CheckStore(transaction).delete(check.node(), check.checkId()));
            touch(instance.node(), instance.service().id());
            touch(instance.node(), instance.service().proxy().destinationServiceId());
        }
    }

    /** Schedules a review for an instance, or for a whole node if the ID is empty. */
    private void touch(String node, String serviceId) {
        KeyBuilder key = new KeyBuilder().name(node);
        transaction
                .table(DATABASES)
                .rows()
                .prefix((serviceId.isEmpty() ? key : key.name(serviceId)).build())
                .toList()
                .forEach(database -> systems.add(database.report().system()));
    }

    private void record(String node, String serviceId, String checkId) {
        Database known = find(node, serviceId, checkId);
        Database next = current(CatalogReads.check(transaction, node, checkId), serviceId, known);
        if (known != null && !known.equals(next)) {
            systems.add(known.report().system());
            new ExclusionStore(transaction).set(known, null);
            transaction.remove(DATABASES, DATABASES.key(known));
        }
        if (next != null
                && !next.equals(known)
                && UsedFeatures.version(transaction).includes(ClusterVersion.V5)) {
            transaction.put(DATABASES, next);
        }
    }

    private static @Nullable Database current(@Nullable HealthCheck check, String serviceId, @Nullable Database known) {
        if (check == null
                || check.serviceId().isEmpty()
                || !Names.same(check.serviceId(), serviceId)
                || !check.type().equals(DatabaseReport.CHECK_TYPE)
                || (check.isCritical() && OtherRole.isReportedBy(check.output()))) {
            return null;
        }
        DatabaseReport report = known == null || DatabaseReport.isConclusive(check.output())
                ? DatabaseReport.in(check.output())
                : known.report();
        if (report == null) {
            return null;
        }
        boolean listed = known != null
                && known.listed()
                && known.report().equals(report)
                && known.service().equals(check.serviceName());
        return new Database(check.node(), check.serviceId(), check.checkId(), check.serviceName(), report, listed);
    }

    private @Nullable Database find(String node, String serviceId, String checkId) {
        return transaction.table(DATABASES).rows().get(DatabaseTables.databaseKey(node, serviceId, checkId));
    }
}

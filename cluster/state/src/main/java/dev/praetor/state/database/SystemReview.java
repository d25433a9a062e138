package dev.praetor.state.database;

import static dev.praetor.state.database.DatabaseTables.DATABASES;
import static dev.praetor.state.database.DatabaseTables.TIMELINES;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.database.DatabaseTables.Timeline;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Decides which servers of one system are excluded, by the rules in the package's design note. */
record SystemReview(Transaction transaction, String system) {

    /** Beyond this number, the oldest promotion of a system that is no longer registered is forgotten. */
    static final int MAX_TIMELINES = 4_096;

    void run() {
        List<Database> all = transaction
                .table(DATABASES)
                .rows(DatabaseTables.BY_SYSTEM)
                .prefix(new KeyBuilder().text(system).build())
                .toList();
        byService(all, true).forEach(this::reviewPrimaries);
        boolean hasPrimary = all.stream().anyMatch(each -> each.report().isPrimary() && serves(each));
        byService(all, false).forEach(replicas -> reviewReplicas(replicas, hasPrimary));
    }

    private static Collection<List<Database>> byService(List<Database> all, boolean primaries) {
        return all.stream()
                .filter(each -> each.report().isPrimary() == primaries)
                .collect(groupingBy(each -> Names.lower(each.service()), TreeMap::new, toList()))
                .values();
    }

    private void reviewPrimaries(List<Database> primaries) {
        List<Database> running =
                primaries.stream().filter(each -> isRunning(transaction, each)).toList();
        long newest = remember(
                primaries.getFirst().service(),
                running.stream()
                        .mapToLong(each -> each.report().timeline())
                        .max()
                        .orElse(1));
        Database chosen = running.stream()
                .filter(each -> each.report().timeline() == newest)
                .min(Comparator.comparing(each -> !each.listed()))
                .orElse(null);
        for (Database primary : primaries) {
            long timeline = primary.report().timeline();
            String reason = null;
            if (timeline < newest) {
                reason = "Old primary: it is on timeline " + timeline + ", but a promotion has started timeline "
                        + newest;
            } else if (chosen != null && !chosen.isSameServer(primary)) {
                reason = "Second primary: " + chosen.serviceId() + " on node " + chosen.node()
                        + " already accepts writes on timeline " + newest;
            }
            new ExclusionStore(transaction)
                    .set(primary, isCritical(transaction, primary, primary.checkId()) ? null : reason);
            boolean listed = reason == null && isRunning(transaction, primary);
            if (listed != primary.listed()) {
                transaction.put(DATABASES, primary.withListed(listed));
            }
        }
    }

    /** Returns the highest timeline so far. */
    private long remember(String service, long timeline) {
        Timeline known = transaction.table(TIMELINES).rows().get(DatabaseTables.timelineKey(service, system));
        long highest = known == null ? 1 : known.number();
        if (timeline <= highest) {
            return highest;
        }
        if (known == null && transaction.table(TIMELINES).rows().size() >= MAX_TIMELINES) {
            evictTimeline();
        }
        transaction.put(TIMELINES, new Timeline(service, system, timeline, transaction.index()));
        return timeline;
    }

    /** Spares the registered systems, or a token for any service could bring back the old primary of another. */
    private void evictTimeline() {
        Set<List<String>> registered = transaction.table(DATABASES).rows().prefix(new byte[0]).toList().stream()
                .map(each -> List.of(Names.lower(each.service()), each.report().system()))
                .collect(toSet());
        transaction.table(TIMELINES).rows().prefix(new byte[0]).toList().stream()
                .filter(each -> !registered.contains(List.of(Names.lower(each.service()), each.system())))
                .min(Comparator.comparingLong(Timeline::index))
                .ifPresent(oldest -> transaction.remove(TIMELINES, TIMELINES.key(oldest)));
    }

    private void reviewReplicas(List<Database> replicas, boolean hasPrimary) {
        ExclusionStore exclusions = new ExclusionStore(transaction);
        replicas.stream().filter(each -> !each.report().isBehind()).forEach(each -> exclusions.set(each, null));
        boolean replaceable =
                hasPrimary && replicas.stream().anyMatch(each -> !each.report().isBehind() && serves(each));
        for (Database replica : replicas) {
            boolean excluded =
                    replaceable && replica.report().isBehind() && !isCritical(transaction, replica, replica.checkId());
            exclusions.set(
                    replica, excluded ? "Stale replica: " + replica.report().detail() : null);
        }
    }

    private boolean serves(Database database) {
        ServiceInstance instance = CatalogReads.service(transaction, database.node(), database.serviceId());
        return instance != null && !CatalogReads.health(transaction, instance).equals(HealthCheck.CRITICAL);
    }

    /** A drain or a suspicion does not count, because neither stops a server from accepting writes. */
    static boolean isRunning(StateReader state, Database database) {
        return !isCritical(state, database, database.checkId())
                && !isCritical(state, database, HealthCheck.SERF_HEALTH);
    }

    private static boolean isCritical(StateReader state, Database database, String checkId) {
        HealthCheck check = CatalogReads.check(state, database.node(), checkId);
        return check != null && check.isCritical();
    }
}

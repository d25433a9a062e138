package dev.praetor.agent.sync;

import dev.praetor.agent.local.CentralStatus;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.agent.sync.SyncPlan.Standing;
import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.model.catalog.Endpoints;
import dev.praetor.model.catalog.Exclusions;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServicePolicy;
import dev.praetor.model.catalog.StandIn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one {@link SyncPlan}, by the rules in the package's design note. Pure, and used once. */
final class Planner {

    private enum Stage {
        NODE,
        FAILURES,
        /** A report with a failure of the node, which must precede new instances. */
        NODE_REPORT,
        SERVICES,
        REPORTS,
        SUCCESSES_AND_REMOVALS,
        /** Last, because any earlier write may be the one that a stand-in represents. */
        STAND_IN_REMOVALS
    }

    private final LocalSnapshot local;
    private final RemoteView remote;
    private final SyncPlan.Rules rules;

    private final Map<Stage, List<SyncStep>> stages = new EnumMap<>(Stage.class);
    private final Set<String> comparedChecks = new HashSet<>();
    private final Set<String> deferred = new TreeSet<>();
    private final Set<Entry> outOfSync = new HashSet<>();
    private final Set<Entry> waiting = new HashSet<>();

    /** Whether an outage has kept a failure of the node from the catalog. */
    private boolean nodeUnsent;

    /** The node's failures that the servers accept in no form, so that each instance must show them. */
    private List<LocalCheck> nodeFailures = List.of();

    /** The stored checks that now belong to another owner. */
    private final List<String> strays = new ArrayList<>();

    Planner(LocalSnapshot local, RemoteView remote, SyncPlan.Rules rules) {
        this.local = local;
        this.remote = remote;
        this.rules = rules;
    }

    SyncPlan plan(LocalChange change) {
        if (!remote.isNodeInSync()) {
            add(Stage.NODE, new SyncStep.PushNode());
        }
        // Changes are reported out of order, so a service and its checks must not depend on arriving together.
        Set<String> serviceIds = new TreeSet<>(change.services());
        for (String id : change.checks()) {
            LocalCheck check = local.check(id);
            HealthCheck stored = remote.check(id);
            serviceIds.add(check == null ? "" : check.check().serviceId());
            serviceIds.add(stored == null ? "" : stored.serviceId());
        }
        serviceIds.remove("");
        Owner node = new Owner(
                "",
                Stream.concat(change.checks().stream(), Stream.of(StandIn.idOf("")))
                        .toList());
        nodeUnsent = node.unsent;
        if (node.report != null && standing(node.report) == Standing.REJECTED && !node.unshown.isEmpty()) {
            nodeFailures = node.unshown;
            serviceIds.addAll(local.services().keySet());
        }
        boolean anyUnsent = nodeUnsent;
        List<String> removed = new ArrayList<>();
        for (String id : serviceIds) {
            if (local.service(id) == null && remote.hasOwnService(id)) {
                // The catalog removes the checks with their service.
                removed.add(id);
                if (standing(new SyncStep.DropService(id)) == Standing.UNSENT) {
                    // It would return to discovery with the node.
                    anyUnsent = true;
                    waiting.add(Entry.ofService(id));
                }
            } else {
                Owner instance = new Owner(id, checkIdsOf(id));
                instance.plan(nodeUnsent);
                anyUnsent |= instance.unsent;
            }
        }
        removed.forEach(id -> add(Stage.SERVICES, new SyncStep.DropService(id)));
        node.plan(anyUnsent);
        dropStrays();
        return new SyncPlan(
                List.copyOf(stages.values()),
                deferred,
                new LocalChange(serviceIds, comparedChecks),
                outOfSync,
                waiting);
    }

    private Collection<String> checkIdsOf(String serviceId) {
        return Stream.concat(
                        local.checksOf(serviceId).stream().map(LocalCheck::id), remote.checkIdsOf(serviceId).stream())
                .toList();
    }

    /** A check that cannot follow its ID to a new owner must not stay with the former one, where nothing updates it. */
    private void dropStrays() {
        if (!strays.isEmpty()) {
            strays.removeAll(SyncPlan.affectedBy(stages.values().stream()
                            .flatMap(List::stream)
                            .filter(step -> !(step instanceof SyncStep.ReportHealth))
                            .toList())
                    .checks());
            strays.forEach(id -> add(Stage.SUCCESSES_AND_REMOVALS, new SyncStep.DropCheck(id)));
        }
    }

    private void add(Stage stage, SyncStep step) {
        outOfSync.add(Entry.of(step));
        if (standing(step).mayWrite()) {
            stages.computeIfAbsent(stage, _ -> new ArrayList<>()).add(step);
        }
    }

    private Standing standing(SyncStep step) {
        return rules.standing().apply(step);
    }

    private Standing standing(LocalCheck check) {
        return standing(new SyncStep.PushCheck(check));
    }

    /** Returns the status that the catalog has for a check, or an empty string if it has none or the agent cannot tell. */
    private String storedStatus(LocalCheck check) {
        HealthCheck stored = remote.check(check.id());
        return stored == null || !stored.serviceId().equals(check.check().serviceId()) ? "" : stored.status();
    }

    /** Returns whether the catalog may show a check as healthier than it is. */
    private boolean isNewFailure(LocalCheck check) {
        String stored = storedStatus(check);
        return !check.check().isPassing()
                && !stored.equals(check.check().status())
                && !stored.equals(HealthCheck.CRITICAL);
    }

    /** Returns whether writing a check may bring its owner back into discovery. */
    private boolean isNewSuccess(LocalCheck check) {
        String stored = storedStatus(check);
        return !check.check().isCritical()
                && !stored.equals(check.check().status())
                && !stored.equals(HealthCheck.PASSING);
    }

    /** The node or one instance, with its checks. The constructor compares them, and {@link #plan} adds the writes. */
    private final class Owner {

        private final String id;
        private final @Nullable LocalService service;

        /** The checks that need a write. */
        private final List<LocalCheck> differing = new ArrayList<>();

        /** The stored checks that the agent lacks. */
        private final List<HealthCheck> leftovers = new ArrayList<>();

        private final boolean needsWrite;

        /** Whether the service needs a write, but gets none now. */
        private final boolean held;

        /** The failures that the catalog lacks, and that cannot be written now. Suspicions do not count. */
        private final List<LocalCheck> unshown = new ArrayList<>();

        /** Whether an outage has kept a failure or a new endpoint from the catalog. */
        private final boolean unsent;

        /** The report that a rejection calls for, unless the catalog shows it. */
        private final SyncStep.@Nullable ReportHealth report;

        /** The servers' response to that report, if the catalog shows it. */
        private final @Nullable Boolean needsStandIn;

        /** @param checkIds may include checks of other owners */
        Owner(String id, Collection<String> checkIds) {
            this.id = id;
            service = local.service(id);
            boolean pending = service != null && service.central() == CentralStatus.PENDING;
            needsWrite = service != null && !pending && differs(service);
            Standing standing = service != null && needsWrite
                    ? standing(new SyncStep.PushService(service, List.of()))
                    : Standing.FRESH;
            held = needsWrite && (!standing.mayWrite() || nodeUnsent || hasUnsentFailure());
            new TreeSet<>(checkIds).forEach(checkId -> compare(checkId, pending));

            boolean rejected = standing == Standing.REJECTED
                    || !nodeFailures.isEmpty()
                    || differing.stream().anyMatch(check -> standing(check) == Standing.REJECTED);
            SyncStep.ReportHealth wanted = rejected && !pending && !isMissing() && (id.isEmpty() || service != null)
                    ? new SyncStep.ReportHealth(
                            service,
                            Stream.concat(local.checksOf(id).stream(), nodeFailures.stream())
                                    .toList())
                    : null;
            needsStandIn = wanted == null || (needsWrite && !held) ? null : remote.needsStandIn(wanted);
            report = needsStandIn == null ? wanted : null;
            unsent = needsStandIn == null
                    && !isMissing()
                    && ((report != null && standing(report) == Standing.UNSENT)
                            || (standing == Standing.UNSENT && !hasProbedEndpoint())
                            || differing.stream()
                                    .anyMatch(check -> isNewFailure(check) && standing(check) == Standing.UNSENT));
        }

        private boolean hasUnsentFailure() {
            return local.checksOf(id).stream()
                    .anyMatch(check ->
                            !check.check().isSuspicion() && isNewFailure(check) && standing(check) == Standing.UNSENT);
        }

        private boolean differs(LocalService wanted) {
            NodeService stored = remote.certainService(id);
            return stored == null
                    || !CatalogComparison.service(wanted.service(), stored)
                    || rules.mustWrite().test(wanted);
        }

        private void compare(String checkId, boolean pending) {
            LocalCheck check = local.check(checkId);
            HealthCheck stored = remote.check(checkId);
            // The servers add and remove exclusions.
            if (check == null && (stored == null || Exclusions.isId(checkId))) {
                comparedChecks.add(checkId);
            } else if (check != null && check.check().serviceId().equals(id)) {
                comparedChecks.add(checkId);
                if (!pending && needsWrite(check.check(), stored)) {
                    differing.add(check);
                }
                if (isNewFailure(check)
                        && !check.check().isSuspicion()
                        && (pending || !standing(check).mayWrite())) {
                    unshown.add(check);
                }
            } else if (stored != null && stored.serviceId().equals(id) && !checkId.equals(HealthCheck.SERF_HEALTH)) {
                leftovers.add(stored);
            }
        }

        /** Also records a check whose output can wait. */
        private boolean needsWrite(HealthCheck check, @Nullable HealthCheck stored) {
            // Until its service is written, the catalog keeps the old name and tags in a check.
            if (stored == null
                    || !(held
                            ? CatalogComparison.ownFieldsExceptOutput(check, stored)
                            : CatalogComparison.checkExceptOutput(check, stored))) {
                return true;
            }
            if (check.output().equals(stored.output())) {
                return false;
            }
            // The first output is sent at once. Without it, a check that starts critical would show no reason.
            // An alias check only repeats another check, so its output waits as in Consul.
            boolean first = stored.output().isEmpty() && !stored.type().equals("alias");
            // A held check is critical whatever was last reported, so the leader may not know this status.
            boolean urgent =
                    first || ServicePolicy.isHeld(stored) || DatabaseReport.isUrgent(check.output(), stored.output());
            if (urgent || !rules.canDefer().test(check.checkId())) {
                return true;
            }
            deferred.add(check.checkId());
            return false;
        }

        /** Returns whether the catalog lacks the instance, and will after this plan. If the agent cannot see, it tries. */
        private boolean isMissing() {
            return held && isNew() && !remote.isPartial();
        }

        private boolean isNew() {
            return service != null && remote.service(id) == null && !remote.hasOwnService(id);
        }

        /** Returns whether the catalog is sure to have the endpoint that the checks probe, once the service is written. */
        private boolean hasProbedEndpoint() {
            return !held || (remote.certainService(id) != null && !hasMoved());
        }

        private boolean hasMoved() {
            NodeService stored = remote.certainService(id);
            return held && service != null && stored != null && !Endpoints.same(stored, service.service());
        }

        /** @param othersUnsent whether an outage has kept a failure from the catalog that affects the same instances */
        void plan(boolean othersUnsent) {
            boolean mayRecover =
                    !othersUnsent && !unsent && (needsStandIn != null || (unshown.isEmpty() && !hasMoved()));
            if (needsWrite || !differing.isEmpty() || report != null) {
                // Keeps the backoff of a rejected report while its cause is retried.
                outOfSync.add(Entry.ofHealth(id));
            }
            if (service != null && needsWrite) {
                planService(service, mayRecover);
            }
            if (!isMissing()) {
                differing.forEach(check -> planCheck(check, mayRecover));
            }
            if (report != null) {
                planReport(report, othersUnsent);
            }
            leftovers.forEach(stored -> planRemoval(stored, mayRecover));
            if (id.isEmpty()) {
                differing.forEach(check -> waiting.add(Entry.ofCheck(check.id())));
                leftovers.forEach(stored -> waiting.add(Entry.ofCheck(stored.checkId())));
            } else if (othersUnsent || unsent || hasUnsentFailure() || !nodeFailures.isEmpty()) {
                waiting.add(Entry.ofService(id));
            }
        }

        private void planService(LocalService wanted, boolean mayRecover) {
            outOfSync.add(Entry.ofService(id));
            if (!held) {
                List<LocalCheck> included = differing.stream()
                        .filter(check -> isIncluded(check, wanted) && (mayRecover || isNew() || !isNewSuccess(check)))
                        .toList();
                Set<LocalCheck> written = new HashSet<>(included);
                differing.removeIf(written::contains);
                add(Stage.SERVICES, new SyncStep.PushService(wanted, included));
            }
        }

        /**
         * An instance that may be new includes its failures and its drain, whoever registered them, so that it never
         * appears healthy. An update leaves out a rejected check, which would make it fail too. A suspicion must not
         * decide the fate of a definition.
         */
        private boolean isIncluded(LocalCheck check, LocalService wanted) {
            if (check.check().isSuspicion()) {
                return false;
            }
            // Without an explicit token, the origin decides which agent token applies.
            boolean sameToken = check.token().equals(wanted.token())
                    && (!check.token().isEmpty() || check.origin() == wanted.origin());
            if (remote.service(id) != null) {
                return sameToken && standing(check) == Standing.FRESH;
            }
            return sameToken
                    || check.isMaintenance()
                    || (check.check().isCritical() && !remote.wouldReplaceAnother(check.check()));
        }

        private void planCheck(LocalCheck check, boolean mayRecover) {
            SyncStep push = new SyncStep.PushCheck(check);
            boolean withService = needsWrite && !held;
            boolean early = check.check().isCritical() && isNewFailure(check) && !(withService && isNew());
            outOfSync.add(Entry.of(push));
            if (early) {
                add(Stage.FAILURES, push);
            }
            // After its service, an early check is written again to get the new name and tags.
            if ((!early || withService) && (!isNewSuccess(check) || (mayRecover && hasProbedEndpoint()))) {
                add(Stage.SUCCESSES_AND_REMOVALS, push);
            }
        }

        /** A report carries successes too, so it waits like one unless it has a failure. */
        private void planReport(SyncStep.ReportHealth wanted, boolean othersUnsent) {
            boolean fails =
                    wanted.checks().stream().anyMatch(check -> check.check().isCritical());
            if (id.isEmpty() && (fails || !unshown.isEmpty())) {
                add(Stage.NODE_REPORT, wanted);
            } else if (fails || !othersUnsent) {
                add(id.isEmpty() ? Stage.SUCCESSES_AND_REMOVALS : Stage.REPORTS, wanted);
            }
        }

        private void planRemoval(HealthCheck stored, boolean mayRecover) {
            String checkId = stored.checkId();
            if (local.check(checkId) != null) {
                if (mayRecover) {
                    strays.add(checkId);
                }
                return;
            }
            comparedChecks.add(checkId);
            outOfSync.add(Entry.ofCheck(checkId));
            if (!mayRecover) {
                return;
            }
            if (!StandIn.is(stored)) {
                add(Stage.SUCCESSES_AND_REMOVALS, new SyncStep.DropCheck(checkId));
            } else if (needsStandIn == null ? hasProbedEndpoint() && nodeFailures.isEmpty() : !needsStandIn) {
                add(Stage.STAND_IN_REMOVALS, new SyncStep.DropCheck(checkId));
            }
        }
    }
}

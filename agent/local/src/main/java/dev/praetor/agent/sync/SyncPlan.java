package dev.praetor.agent.sync;

import dev.praetor.agent.local.CentralStatus;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.OtherRole;
import dev.praetor.model.catalog.ServicePolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writes that bring the catalog in sync with the agent (semantics.md section 6). Pure.
 *
 * @param stages run in order, until one has a failure; the steps of a stage may run in parallel
 * @param deferred checks that differ only in output and may wait
 * @param outOfSync the entries that need a write of their own, including those that must not be written now
 */
record SyncPlan(List<List<SyncStep>> stages, Set<String> deferred, Set<Entry> outOfSync) {

    private static final String SERVERS_SERVICE = "consul";

    /** The check that the leader maintains from gossip. */
    private static final String GOSSIP_CHECK = "serfHealth";

    /**
     * Additional inputs to the plan.
     *
     * @param canDefer whether a check that differs only in output may be deferred
     * @param mustWrite whether a service must be written even though it appears to be in sync
     * @param standing how earlier attempts at a step went
     */
    record Rules(
            Predicate<String> canDefer, Predicate<LocalService> mustWrite, Function<SyncStep, Standing> standing) {}

    /** How earlier attempts at a write went. */
    enum Standing {
        FRESH,
        /** Rejected, and due for a retry. */
        DUE,
        REJECTED,
        /** Failed in this round because of an outage. */
        UNSENT;

        boolean mayWrite() {
            return this == FRESH || this == DUE;
        }
    }

    /** The leader registers each server, with metadata that tells it from a user's service with the same ID. */
    static boolean belongsToServers(NodeService service) {
        return service.id().equals(SERVERS_SERVICE)
                && service.meta() != null
                && service.meta().containsKey("raft_version");
    }

    /** Without an explicit token, the origin decides which agent token applies. */
    static boolean hasSameToken(LocalCheck check, LocalService service) {
        return check.token().equals(service.token())
                && (!check.token().isEmpty() || check.origin() == service.origin());
    }

    /**
     * Returns whether a service's token may add a check that has another token. It may do so to take its own instance
     * out of discovery, but not to replace a check, which may be someone else's.
     */
    static boolean mayUseServiceToken(LocalCheck check, RemoteView remote) {
        return check.isMaintenance() || (check.check().isCritical() && !remote.hasCheckLike(check.id()));
    }

    boolean isEmpty() {
        return stages.isEmpty();
    }

    /** The services that are to be written. */
    Stream<LocalService> services() {
        return stages.stream().flatMap(List::stream).mapMulti((step, each) -> {
            if (step instanceof SyncStep.PushService(LocalService service, var serviceChecks)) {
                each.accept(service);
            }
        });
    }

    /** The services and checks that are to be written or removed. */
    LocalChange affected() {
        return affectedBy(stages.stream().flatMap(List::stream).toList());
    }

    static LocalChange affectedBy(List<SyncStep> steps) {
        Set<String> services = new TreeSet<>();
        Set<String> checks = new TreeSet<>();
        for (SyncStep step : steps) {
            switch (step) {
                case SyncStep.PushNode() -> {}
                case SyncStep.PushService(LocalService service, List<LocalCheck> serviceChecks) -> {
                    services.add(service.id());
                    serviceChecks.forEach(check -> checks.add(check.id()));
                }
                case SyncStep.PushCheck(LocalCheck check) -> checks.add(check.id());
                case SyncStep.DropService(String id) -> services.add(id);
                case SyncStep.DropCheck(String id) -> checks.add(id);
            }
        }
        return new LocalChange(services, checks);
    }

    /** Returns all local and remote IDs, for a full sync. */
    static LocalChange everything(LocalSnapshot local, RemoteView remote) {
        Set<String> services = new TreeSet<>(local.services().keySet());
        services.addAll(remote.serviceIds());
        Set<String> checks = new TreeSet<>(local.checks().keySet());
        checks.addAll(remote.checkIds());
        return new LocalChange(services, checks);
    }

    /** Compares only the entries in {@code change}, and the services and checks that belong to them. */
    static SyncPlan of(LocalSnapshot local, RemoteView remote, LocalChange change, Rules rules) {
        return new Comparison(local, remote, rules).plan(change);
    }

    /** One comparison. Used once. */
    private static final class Comparison {

        private final LocalSnapshot local;
        private final RemoteView remote;
        private final Rules rules;
        /** The checks to write, excluding those written with their service. */
        private final Set<String> differing = new TreeSet<>();

        private final Set<String> deferred = new TreeSet<>();
        private final Set<Entry> outOfSync = new HashSet<>();

        /** The services that differ, but are not written now. */
        private final Set<String> heldServices = new HashSet<>();

        Comparison(LocalSnapshot local, RemoteView remote, Rules rules) {
            this.local = local;
            this.remote = remote;
            this.rules = rules;
        }

        SyncPlan plan(LocalChange change) {
            List<SyncStep> node = remote.isNodeInSync() ? List.of() : writable(List.of(new SyncStep.PushNode()));
            // Changes are reported out of order, so a service and its checks must not depend on arriving together. The
            // catalog would copy the service's old tags into a check, or list a new instance without its checks.
            Set<String> serviceIds = new TreeSet<>(change.services());
            Set<String> checkIds = new TreeSet<>(change.checks());
            for (String id : change.checks()) {
                LocalCheck check = local.check(id);
                if (check != null && differs(local.service(check.check().serviceId()))) {
                    serviceIds.add(check.check().serviceId());
                }
            }
            serviceIds.forEach(id -> local.checksOf(id).forEach(check -> checkIds.add(check.id())));
            serviceIds.forEach(this::holdIfFailed);
            checkIds.forEach(this::classify);
            List<String> added = serviceIds.stream()
                    .filter(id -> local.service(id) != null && remote.service(id) == null && !heldServices.contains(id))
                    .toList();
            List<SyncStep> nodeFailures = added.isEmpty() ? List.of() : nodeFailures(checkIds);
            if (nodeFailures.stream().anyMatch(step -> rules.standing().apply(step) == Standing.UNSENT)) {
                heldServices.addAll(added);
            }
            List<SyncStep> services = services(serviceIds);
            List<SyncStep> checks = checks(checkIds);
            return new SyncPlan(
                    Stream.of(node, writable(nodeFailures), writable(services), writable(checks))
                            .filter(stage -> !stage.isEmpty())
                            .toList(),
                    deferred,
                    outOfSync);
        }

        private List<SyncStep> writable(List<SyncStep> steps) {
            steps.forEach(step -> outOfSync.add(Entry.of(step)));
            return steps.stream()
                    .filter(step -> rules.standing().apply(step).mayWrite())
                    .toList();
        }

        private void holdIfFailed(String id) {
            LocalService service = local.service(id);
            if (service == null || !needsWrite(service)) {
                return;
            }
            SyncStep step = new SyncStep.PushService(service, List.of());
            outOfSync.add(Entry.of(step));
            if (!rules.standing().apply(step).mayWrite()) {
                heldServices.add(id);
            } else if (remote.service(id) == null) {
                // A new instance must not appear without a failing check that needs its own write.
                for (LocalCheck check : local.checksOf(id)) {
                    if (check.check().isCritical()
                            && !isIncluded(check, service)
                            && !standingOf(check).mayWrite()) {
                        outOfSync.add(Entry.ofCheck(check.id()));
                        heldServices.add(id);
                    }
                }
            }
        }

        private Standing standingOf(LocalCheck check) {
            return rules.standing().apply(new SyncStep.PushCheck(check));
        }

        private boolean needsWrite(LocalService service) {
            return service.central() != CentralStatus.PENDING
                    && (differs(service) || rules.mustWrite().test(service));
        }

        /** These come before new instances, which would otherwise pass for a moment on a drained or failing node. */
        private List<SyncStep> nodeFailures(Set<String> ids) {
            List<SyncStep> writes = new ArrayList<>();
            for (String id : ids) {
                LocalCheck check = local.check(id);
                if (check != null
                        && check.check().serviceId().isEmpty()
                        && check.check().isCritical()
                        && differing.remove(id)) {
                    writes.add(new SyncStep.PushCheck(check));
                }
            }
            return writes;
        }

        private boolean differs(@Nullable LocalService service) {
            if (service == null) {
                return false;
            }
            NodeService existing = remote.service(service.id());
            return existing == null || !CatalogComparison.service(service.service(), existing);
        }

        private void classify(String id) {
            LocalCheck check = local.check(id);
            if (check == null) {
                return;
            }
            LocalService service = local.service(check.check().serviceId());
            HealthCheck existing = remote.check(id);
            if (service != null && service.central() == CentralStatus.PENDING) {
                return;
            }
            // Until its service is written, the catalog keeps the old name and tags in a check.
            if (existing == null
                    || !(heldServices.contains(check.check().serviceId())
                            ? CatalogComparison.ownFieldsExceptOutput(check.check(), existing)
                            : CatalogComparison.checkExceptOutput(check.check(), existing))) {
                differing.add(id);
            } else if (!check.check().output().equals(existing.output())) {
                // The first output is sent at once. Without it, a check that starts critical would show no reason.
                // An alias check only repeats another check, so its output waits as in Consul.
                boolean first = existing.output().isEmpty() && !existing.type().equals("alias");
                // A held check is critical whatever was last reported, so the leader may not know this status.
                boolean urgent = first
                        || ServicePolicy.isHeld(existing)
                        || OtherRole.differs(check.check().output(), existing.output());
                (!urgent && rules.canDefer().test(id) ? deferred : differing).add(id);
            }
        }

        private List<SyncStep> services(Set<String> ids) {
            List<SyncStep> writes = new ArrayList<>();
            List<SyncStep> removals = new ArrayList<>();
            for (String id : ids) {
                LocalService service = local.service(id);
                if (service == null) {
                    if (remote.hasOwnService(id)) {
                        removals.add(new SyncStep.DropService(id));
                    }
                } else if (needsWrite(service) && !heldServices.contains(id)) {
                    writes.add(new SyncStep.PushService(service, includedChecks(service)));
                }
            }
            writes.addAll(removals);
            return writes;
        }

        private List<LocalCheck> includedChecks(LocalService service) {
            List<LocalCheck> serviceChecks = new ArrayList<>();
            for (LocalCheck check : local.checksOf(service.id())) {
                if (isIncluded(check, service) && differing.remove(check.id())) {
                    serviceChecks.add(check);
                }
            }
            return List.copyOf(serviceChecks);
        }

        /**
         * A new instance includes its failures and its maintenance mode, whoever registered them, so that it never
         * appears healthy. An update leaves out a rejected check, which would make it fail too.
         */
        private boolean isIncluded(LocalCheck check, LocalService service) {
            return remote.service(service.id()) == null
                    ? hasSameToken(check, service) || mayUseServiceToken(check, remote)
                    : hasSameToken(check, service) && standingOf(check) == Standing.FRESH;
        }

        /** If the agent cannot see whether the catalog has the service, the check's write finds out. */
        private boolean waitsForService(LocalCheck check) {
            String id = check.check().serviceId();
            return heldServices.contains(id) && remote.service(id) == null && !remote.isPartial();
        }

        private List<SyncStep> checks(Set<String> ids) {
            List<SyncStep> writes = new ArrayList<>();
            List<SyncStep> removals = new ArrayList<>();
            for (String id : ids) {
                LocalCheck check = local.check(id);
                HealthCheck existing = remote.check(id);
                if (check != null && differing.contains(id) && !waitsForService(check)) {
                    writes.add(new SyncStep.PushCheck(check));
                } else if (check == null && existing != null && shouldRemove(existing)) {
                    removals.add(new SyncStep.DropCheck(id));
                }
            }
            writes.addAll(removals);
            return writes;
        }

        /** The catalog removes checks with their service, and the agent must not remove the servers' own checks. */
        private boolean shouldRemove(HealthCheck check) {
            boolean removedWithService =
                    remote.hasOwnService(check.serviceId()) && local.service(check.serviceId()) == null;
            return !check.checkId().equals(GOSSIP_CHECK) && !removedWithService;
        }
    }
}

package dev.praetor.agent.sync;

import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalSnapshot;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The writes that bring the catalog in sync with the agent (semantics.md section 6). Pure.
 *
 * @param stages run in order, until one has a failure or a health report; the steps of a stage may run in parallel
 * @param deferred checks that differ only in output and may wait
 * @param compared the entries that the plan covers
 * @param outOfSync the entries that need a write of their own, including those that must not be written now
 * @param waiting the entries that every round must compare, because they depend on the node's health or it on them
 */
record SyncPlan(
        List<List<SyncStep>> stages,
        Set<String> deferred,
        LocalChange compared,
        Set<Entry> outOfSync,
        Set<Entry> waiting) {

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
                case SyncStep.ReportHealth report -> report.checks().forEach(check -> checks.add(check.id()));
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
        return new Planner(local, remote, rules).plan(change);
    }
}

package dev.praetor.server.probe;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.check.CheckResult;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.probe.ProbeDelay;
import dev.praetor.model.probe.ProbeOrder;
import dev.praetor.model.probe.ProbeReport;
import dev.praetor.model.probe.ProbeReports;
import dev.praetor.server.agentless.OutputMemory;
import dev.praetor.server.endpoint.agentless.AgentlessModule;
import dev.praetor.server.leader.TaskSchedule;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.suspicion.SuspicionTask;
import dev.praetor.state.catalog.CheckKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns each check to one healthy server, its <i>owner</i>, and passes the results to the tracker. Lives for one term;
 * owned by the leader's executor.
 *
 * <p>A failed probe may only mean that the owner cannot reach the target. The coordinator therefore holds the failure
 * back and has another server probe once, for a <i>second opinion</i>. If that result is better, the other server
 * becomes the owner. Otherwise, or if all other servers are lost, the failure is accepted. Warnings count as failures,
 * because {@code FailuresBeforeWarning} turns failed probes into warnings.
 *
 * <p>A silent target would take two timeouts, so the second opinion starts as soon as the owner's probe is overdue. If it is
 * overdue too, or has failed, the check is in doubt.
 *
 * <p>An owner reports only changes, so the leader cannot tell how old a success is. To end a drain, it orders a <i>retest</i>:
 * one extra probe, which counts toward no threshold.
 *
 * <p>Owners are chosen by rendezvous hashing, so a new leader makes the same choice, and the loss of a server moves
 * only that server's checks.
 *
 * <p>This class exceeds 500 lines because reports, second opinions, retests and lost servers all change the same assignment,
 * and each of them must cancel the orders that it makes obsolete.
 */
final class ProbeCoordinator implements WorkerLink.Listener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final ServerContext context;
    private final AgentlessModule agentless;
    private final SuspicionTask suspicions;
    private final ProbeCalls calls;
    private final TaskSchedule schedule;
    private final Consumer<CheckKey> refresh;
    private final Map<CheckKey, Assignment> checks = new ConcurrentHashMap<>();
    private final Map<Long, Assignment> byOrder = new HashMap<>();
    private final OutputMemory failureOutputs = new OutputMemory();

    /** Empty while there are no checks; ticks run only while it is not. */
    private final Map<String, WorkerLink> links = new TreeMap<>();

    private List<WorkerLink> healthy = List.of();

    /** Whether no other server can be expected to give a second opinion. */
    private boolean alone;

    private long lastOrder;

    private record Order(WorkerLink link, long id) {}

    private static final class Assignment {
        final CheckKey key;
        final String definition;
        final long version;

        /** The status last passed to the tracker, or found there. Empty if the check has never had a result. */
        String status;

        volatile @Nullable Order owner;

        /** Whether the check has had no result since it was registered. */
        boolean registered;

        /** Whether the owner took the check over, and so keeps it while it is healthy. */
        boolean handedOver;

        /** Whether the result last passed to the tracker was inconclusive. */
        boolean inconclusive;

        /** The owner's latest result while its failure is unconfirmed. */
        @Nullable
        CheckResult failure;

        @Nullable
        Order secondOpinion;

        /** The second opinion, if it came while the owner's probe was still running. It has no output. */
        @Nullable
        CheckResult earlyOpinion;

        /** Whether the owner's probe is overdue, and that is evidence against the instance. */
        boolean suspicious;

        /** The number of second opinions so far, and the time of the last. */
        int opinions;

        long opinionNanos;

        @Nullable
        Order retest;

        long retestNanos;

        Assignment(CheckKey key, String definition, long version, String status) {
            this.key = key;
            this.definition = definition;
            this.version = version;
            this.status = status;
        }

        boolean isRetest(long orderId) {
            return retest != null && retest.id() == orderId;
        }

        boolean isCritical() {
            return status.isEmpty() || status.equals(HealthCheck.CRITICAL);
        }
    }

    /** @param refresh applies a check's pending catalog changes; called before each of its results */
    ProbeCoordinator(
            ServerContext context,
            AgentlessModule agentless,
            SuspicionTask suspicions,
            ProbeCalls calls,
            Executor executor,
            Consumer<CheckKey> refresh) {
        this.context = context;
        this.agentless = agentless;
        this.suspicions = suspicions;
        this.calls = calls;
        this.schedule = new TaskSchedule(context.timers(), executor);
        this.refresh = refresh;
    }

    /** Returns the node name of the server that runs a check, or an empty string. Thread-safe. */
    String serverOf(CheckKey key) {
        Assignment check = checks.get(key);
        Order owner = check == null ? null : check.owner;
        return owner == null ? "" : context.nodeNames().apply(owner.link().server);
    }

    /** Returns whether a check is running with this version of its definition. */
    boolean runs(CheckKey key, long version) {
        Assignment check = checks.get(key);
        return check != null && check.version == version;
    }

    /** Starts a check, or replaces its definition. */
    void put(HealthCheck row, String definition, long version) {
        CheckKey key = CheckKey.of(row);
        boolean redefined = checks.containsKey(key);
        remove(key);
        if (links.isEmpty()) {
            updateServers();
            schedule.after(Duration.ZERO, this::tick);
        }
        boolean isNew = row.raftIndex().createIndex() == row.raftIndex().modifyIndex();
        Assignment check = new Assignment(key, definition, version, isNew && row.isCritical() ? "" : row.status());
        check.registered = isNew || redefined;
        checks.put(key, check);
        assign(check, ranked(check).getFirst(), false);
    }

    /** Probes a check again if someone else has changed its status, because its server reports only changes. */
    void reconcile(CheckKey key) {
        Assignment check = checks.get(key);
        String status = agentless.tracker().status(key.node(), key.checkId());
        if (check != null && !check.status.isEmpty() && !check.status.equals(status)) {
            check.status = status;
            assign(check, ownerOf(check), false);
        }
    }

    /** Probes a check again at once, and drops its unconfirmed failure. */
    void restart(CheckKey key) {
        Assignment check = checks.get(key);
        if (check != null) {
            check.registered = true;
            assign(check, ownerOf(check), false);
        }
    }

    /** Orders a retest, unless one is running. */
    void retest(CheckKey key) {
        Assignment check = checks.get(key);
        if (check != null && check.retest == null) {
            check.retestNanos = context.clock().nanoTime();
            check.retest = probeOnce(check, ownerOf(check));
        }
    }

    private void endRetest(Assignment check) {
        cancel(check.retest);
        check.retest = null;
    }

    private Order probeOnce(Assignment check, WorkerLink link) {
        return send(check, link, new ProbeOrder(++lastOrder, check.definition, check.status, true, false, false));
    }

    void remove(CheckKey key) {
        Assignment check = checks.remove(key);
        if (check != null) {
            cancel(check.owner);
            endRetest(check);
            forgetFailure(check);
        }
    }

    void close() {
        schedule.cancel();
        failureOutputs.releaseAll();
    }

    private void tick() {
        if (checks.isEmpty() && links.values().stream().noneMatch(WorkerLink::hasUnsentOrders)) {
            schedule.cancel();
            links.clear();
            healthy = List.of();
            return;
        }
        updateServers();
        links.values().forEach(WorkerLink::tick);
        schedule.after(WorkerLink.TICK, this::tick);
    }

    private void updateServers() {
        String self = context.settings().nodeId();
        Set<String> members = new HashSet<>(Set.of(self));
        context.consensus().members().forEach(member -> members.add(member.id()));
        links.keySet().retainAll(members);
        for (String member : members) {
            links.computeIfAbsent(
                    member, id -> new WorkerLink(id, calls, agentless::settings, schedule.callbacks(), this));
        }
        List<WorkerLink> current = links.values().stream()
                .filter(link -> link.isHealthy() || link.server.equals(self))
                .toList();
        boolean nowAlone = links.values().stream().allMatch(link -> link.isLost() || link.server.equals(self));
        if (current.equals(healthy) && nowAlone == alone) {
            return;
        }
        healthy = current;
        alone = nowAlone;
        if (!checks.isEmpty()) {
            List<String> names = current.stream()
                    .map(link -> context.nodeNames().apply(link.server))
                    .toList();
            LOG.atInfo().addKeyValue("servers", names).log("redistributing checks over the healthy servers");
            checks.values().forEach(this::rebalance);
        }
    }

    private void rebalance(Assignment check) {
        WorkerLink owner = ownerOf(check);
        check.handedOver &= healthy.contains(owner);
        WorkerLink preferred = check.handedOver ? owner : ranked(check).getFirst();
        if (!preferred.equals(owner)) {
            assign(check, preferred, false);
        } else if (check.failure != null
                && (check.secondOpinion == null || !healthy.contains(check.secondOpinion.link()))) {
            requestSecondOpinion(check);
        }
    }

    @Override
    public void opened(WorkerLink link) {
        for (Assignment check : checks.values()) {
            if (ownerOf(check).equals(link)) {
                assign(check, link, false);
            } else if (check.secondOpinion != null && check.secondOpinion.link().equals(link)) {
                requestSecondOpinion(check);
            }
        }
    }

    @Override
    public void reported(ProbeReports response) {
        orEmpty(response.reports()).forEach(this::onReport);
        orEmpty(response.delays()).forEach(this::onDelay);
        healthy.forEach(WorkerLink::flush);
    }

    private void onDelay(ProbeDelay delay) {
        Assignment check = byOrder.get(delay.id());
        if (check == null || check.isRetest(delay.id()) || check.failure != null || check.isCritical()) {
            return;
        }
        if (check.secondOpinion != null && check.secondOpinion.id() == delay.id()) {
            doubtIf(delay.overdue(), check);
        } else if (delay.overdue()) {
            check.suspicious = delay.suspicious();
            check.earlyOpinion = null;
            requestSecondOpinion(check);
            doubtIf(alone, check);
        } else {
            suspicions.refute(check.key);
            forgetFailure(check);
        }
    }

    private void doubtIf(boolean confirmed, Assignment check) {
        if (confirmed && check.suspicious) {
            suspicions.raise(check.key, SuspicionTask.LONG_LEASE);
        }
    }

    private void onReport(ProbeReport report) {
        Assignment check = byOrder.get(report.id());
        if (check == null) {
            return;
        }
        refresh.accept(check.key);
        if (!byOrder.containsKey(report.id())) {
            return;
        }
        CheckResult result = new CheckResult(report.status().intern(), report.output(), report.inconclusive());
        Order opinion = check.secondOpinion;
        if (check.isRetest(report.id())) {
            endRetest(check);
            agentless.tracker().retested(check.key, check.version, result.status(), check.retestNanos);
        } else if (opinion != null && opinion.id() == report.id()) {
            if (check.failure == null) {
                onEarlyOpinion(check, result);
            } else {
                onSecondOpinion(check, opinion.link(), result);
            }
        } else if (result.status().equals(HealthCheck.PASSING) || isBetter(result.status(), check.status)) {
            accept(check, result);
        } else if (check.failure == null) {
            onFailure(check, result);
        } else {
            setFailure(check, result);
        }
    }

    /** A success is not kept, because the target may fail before the owner's probe does. */
    private void onEarlyOpinion(Assignment check, CheckResult opinion) {
        if (opinion.status().equals(HealthCheck.CRITICAL)) {
            check.earlyOpinion = new CheckResult(opinion.status(), "", opinion.inconclusive());
            doubtIf(!opinion.inconclusive(), check);
        } else {
            suspicions.refute(check.key);
            forgetFailure(check);
        }
    }

    private static boolean isBetter(String status, String other) {
        return severity(status) < severity(other);
    }

    private static int severity(String status) {
        return switch (status) {
            case HealthCheck.PASSING -> 0;
            case HealthCheck.WARNING -> 1;
            default -> 2;
        };
    }

    /**
     * A check that is already failing still gets second opinions from time to time. Otherwise it would never recover
     * while its owner is cut off from the target.
     */
    private void onFailure(Assignment check, CheckResult failure) {
        setFailure(check, failure);
        boolean recentOpinion = check.opinions > 0
                && context.clock().nanoTime() - check.opinionNanos < ProbeJob.RECHECK_INTERVAL.toNanos() / 2;
        if (recentOpinion
                && !isBetter(check.status, failure.status())
                && failure.inconclusive() == check.inconclusive) {
            acceptFailure(check);
        } else if (check.secondOpinion != null && check.earlyOpinion != null) {
            onSecondOpinion(check, check.secondOpinion.link(), check.earlyOpinion);
        } else if (check.secondOpinion == null || !healthy.contains(check.secondOpinion.link())) {
            requestSecondOpinion(check);
        }
    }

    /** If no other server is healthy at the moment, the failure waits for {@link #rebalance}. */
    private void requestSecondOpinion(Assignment check) {
        cancel(check.secondOpinion);
        check.secondOpinion = null;
        List<WorkerLink> others = ranked(check);
        others.remove(ownerOf(check));
        if (!others.isEmpty()) {
            WorkerLink second = others.get(Math.floorMod(check.opinions, others.size()));
            check.secondOpinion = probeOnce(check, second);
        } else if (alone && check.failure != null) {
            acceptFailure(check);
        }
    }

    private void onSecondOpinion(Assignment check, WorkerLink second, CheckResult opinion) {
        check.opinions++;
        check.opinionNanos = context.clock().nanoTime();
        CheckResult failure = Objects.requireNonNull(check.failure);
        if (!isBetter(opinion.status(), failure.status())) {
            // A server that sent no probe confirms nothing.
            accept(
                    check,
                    new CheckResult(
                            failure.status(), failure.output(), failure.inconclusive() || opinion.inconclusive()));
            return;
        }
        suspicions.refute(check.key);
        check.handedOver = true;
        // Without the delay, a target that fails every other request would be probed in a tight loop.
        assign(check, second, !check.isCritical());
    }

    private void acceptFailure(Assignment check) {
        accept(check, Objects.requireNonNull(check.failure));
    }

    private void accept(Assignment check, CheckResult result) {
        if (check.suspicious && !result.status().equals(HealthCheck.CRITICAL)) {
            suspicions.refute(check.key);
        }
        forgetFailure(check);
        if (result.inconclusive() && !check.inconclusive) {
            LOG.atWarn()
                    .addKeyValue("node", check.key.node())
                    .addKeyValue("check", check.key.checkId())
                    .addKeyValue("output", result.output())
                    .log("a server did not send a probe, so the check fails but its instance will not expire; review"
                            + " agentless.check_cidrs and the servers' trusted CAs");
        }
        check.registered = false;
        check.inconclusive = result.inconclusive();
        check.status = result.status();
        agentless.tracker().report(check.key.node(), check.key.checkId(), check.version, result);
    }

    private void assign(Assignment check, WorkerLink link, boolean delayed) {
        forgetFailure(check);
        endRetest(check);
        cancel(check.owner);
        check.owner = send(
                check,
                link,
                new ProbeOrder(++lastOrder, check.definition, check.status, false, delayed, check.registered));
    }

    private void forgetFailure(Assignment check) {
        cancel(check.secondOpinion);
        check.secondOpinion = null;
        check.earlyOpinion = null;
        if (check.suspicious) {
            check.suspicious = false;
            suspicions.expireIn(check.key, SuspicionTask.SHORT_LEASE);
        }
        setFailure(check, null);
    }

    private void setFailure(Assignment check, @Nullable CheckResult failure) {
        if (check.failure != null) {
            failureOutputs.release(check.failure.output());
        }
        check.failure = failure == null
                ? null
                : new CheckResult(failure.status(), failureOutputs.hold(failure.output()), failure.inconclusive());
    }

    private Order send(Assignment check, WorkerLink link, ProbeOrder order) {
        byOrder.put(order.id(), check);
        link.start(order);
        return new Order(link, order.id());
    }

    private void cancel(@Nullable Order order) {
        if (order != null) {
            byOrder.remove(order.id());
            order.link().stop(order.id());
        }
    }

    private List<WorkerLink> ranked(Assignment check) {
        List<WorkerLink> ranked = new ArrayList<>(healthy);
        ranked.sort(Comparator.comparingLong(link -> weight(check.key, link.server)));
        return ranked;
    }

    /** Returns a server's rendezvous hash for a check. Every leader computes the same value. */
    private static long weight(CheckKey check, String serverId) {
        return mix(mix(mix(serverId.hashCode()) + check.node().hashCode())
                + check.checkId().hashCode());
    }

    /** The SplitMix64 finalizer. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private static WorkerLink ownerOf(Assignment check) {
        return Objects.requireNonNull(check.owner).link();
    }
}

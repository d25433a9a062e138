package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Clock;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckRules;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.maintenance.AwaitedChecks;
import dev.praetor.model.maintenance.MaintenanceChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers and deregisters services and checks. This is the only class that updates the local state, running checks,
 * persisted definitions and catalog together. Callers must validate definitions first ({@link ServiceRules},
 * {@link CheckRules}).
 *
 * <p>Thread-safe. This object's lock serializes registrations. It is held while updating the local state and starting
 * checks, but not while writing to disk or to the catalog. Replies complete after both writes. A failed catalog push
 * does not fail the reply, because it is retried. Only a rejected change of maintenance mode does, because its caller
 * is about to rely on it.
 *
 * <p>A registration that cannot be saved is {@linkplain UnsavedRegistrations undone}. Deregistrations and maintenance
 * mode take effect anyway, because a machine with a bad disk is the one that must be drained.
 */
public final class Registrar {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final NodeIdentity node;
    private final LocalState state;
    private final CheckRunners runners;
    private final DefinitionStore store;
    private final CatalogPush push;
    private final SidecarSettings sidecars;
    private final DefinitionConverter converter;

    @GuardedBy("this")
    private final RegistrationTimes times;

    public Registrar(
            NodeIdentity node,
            LocalState state,
            CheckRunners runners,
            DefinitionStore store,
            CatalogPush push,
            SidecarSettings sidecars,
            Clock clock) {
        this.node = node;
        this.state = state;
        this.runners = runners;
        this.store = store;
        this.push = push;
        this.sidecars = sidecars;
        this.converter = new DefinitionConverter(node.name(), runners, sidecars);
        this.times = new RegistrationTimes(clock);
    }

    /**
     * Registers a service with its checks and sidecar, replacing any service with the same ID. An existing check keeps
     * its status and output (semantics.md 5.10).
     *
     * @param replaceExistingChecks whether to remove the service's checks that are not in the definition
     * @throws DefinitionRejectedException if this agent cannot run one of the checks or has no room or sidecar port
     */
    public Reply<Done> registerService(
            ServiceDefinition definition, String token, Origin origin, boolean replaceExistingChecks) {
        return registerService(definition, token, origin, replaceExistingChecks, null);
    }

    /**
     * Registers a service, optionally drained.
     *
     * @param drainReason unless null, the same change enables maintenance mode, so that the instance never gets traffic
     */
    public synchronized Reply<Done> registerService(
            ServiceDefinition definition,
            String token,
            Origin origin,
            boolean replaceExistingChecks,
            @Nullable String drainReason) {
        List<Registration> registrations = converter.service(state.snapshot(), definition, token, origin);
        if (origin == Origin.API) {
            LocalQuota.PROCESS.requireRoom(state.snapshot(), registrations);
        }
        HealthCheck drain = drainReason == null
                ? null
                : MaintenanceChecks.ofService(
                        node.name(), registrations.getFirst().service().service(), drainReason);
        Reply<Done> registered = register(snapshot -> {
            LocalSnapshot next = snapshot;
            for (Registration registration : registrations) {
                next = registration.addTo(next, replaceExistingChecks);
            }
            return drain == null ? next : next.with(new LocalCheck(drain, CheckTypeCodec.ZERO, token, origin, null));
        });
        return drain == null ? registered : registered.then(_ -> push.pushCheck(drain.checkId()));
    }

    /**
     * Registers a check of the node or of a service.
     *
     * @throws UnknownServiceException if its service is not registered
     * @throws DefinitionRejectedException if this agent cannot run it
     */
    public synchronized Reply<Done> registerCheck(CheckDefinition definition, String token, Origin origin) {
        LocalCheck check = converter.check(state.snapshot(), definition, token, origin);
        if (origin == Origin.API) {
            LocalQuota.PROCESS.requireRoom(state.snapshot(), check);
        }
        return register(snapshot -> SharedCheckIds.add(snapshot, check, snapshot));
    }

    /** Removes a service with its checks and its sidecar; {@code null} when there is none with that ID. */
    public synchronized @Nullable Reply<Done> deregisterService(String id) {
        return state.snapshot().service(id) == null ? null : deregister(snapshot -> withoutService(snapshot, id));
    }

    /**
     * Deregisters a service that was removed through the servers, unless it has been registered again since. Also
     * deletes the persisted data of a service that is not registered.
     *
     * @param removedNanos the time of the removal, on this agent's monotonic clock
     */
    public synchronized Reply<Done> deregisterService(String id, long removedNanos) {
        if (times.isAfter(id, removedNanos)) {
            return Reply.of(Done.DONE);
        }
        Reply<Done> removal = deregisterService(id);
        return removal == null ? pushAfter(store.write(List.of(new StoreChange.DropService(id)))) : removal;
    }

    private static LocalSnapshot withoutService(LocalSnapshot snapshot, String id) {
        LocalSnapshot next = snapshot.withoutServiceAndChecks(id);
        LocalService sidecar = next.service(Sidecars.id(id));
        return sidecar != null && sidecar.service().locallyRegisteredAsSidecar()
                ? next.withoutServiceAndChecks(sidecar.id())
                : next;
    }

    /** Removes a check; {@code null} when there is none with that ID. */
    public synchronized @Nullable Reply<Done> deregisterCheck(String id) {
        LocalCheck check = state.snapshot().check(id);
        return check == null || check.check().isSuspicion() ? null : deregister(snapshot -> snapshot.withoutCheck(id));
    }

    /** Updates a TTL check. Returns {@code null} if there is no such TTL check. */
    public @Nullable Reply<Done> updateTtl(String id, String status, String output) {
        return runners.updateTtl(id, status, output) ? push.push() : null;
    }

    /** Tries again to write what the catalog lacks. Completes after the attempt, whether or not it succeeded. */
    public Reply<Done> sync() {
        return push.push();
    }

    /** Enables or disables node maintenance mode. Enabling it again keeps the original reason. */
    public Reply<Done> nodeMaintenance(boolean enable, String reason, String token) {
        return maintenance(MaintenanceChecks.ofNode(node.name(), reason), enable, token);
    }

    /** Enables or disables service maintenance mode. Returns {@code null} if there is no such service. */
    public synchronized @Nullable Reply<Done> serviceMaintenance(
            String serviceId, boolean enable, String reason, String token) {
        LocalService service = state.snapshot().service(serviceId);
        if (service == null) {
            return null;
        }
        return maintenance(MaintenanceChecks.ofService(node.name(), service.service(), reason), enable, token);
    }

    private synchronized Reply<Done> maintenance(HealthCheck check, boolean enable, String token) {
        // The store has logged any error. As in Consul, the call succeeds, so that a script can go on draining.
        Reply<Done> saved = enable == isInMaintenance(check)
                ? Reply.of(Done.DONE)
                : setMaintenance(check, enable, token).otherwise(_ -> Reply.of(Done.DONE));
        // A repeated call must not report success while the first one is still rejected.
        return saved.then(_ -> push.pushCheck(check.checkId()));
    }

    /**
     * Applies a maintenance order. Its check has no token, so a later repair of the catalog uses the agent's or the
     * service's.
     *
     * @return whether the mode is on disk, after the next sync; fails if the order's instance is gone
     */
    public synchronized Reply<Boolean> applyMaintenance(MaintenanceOrder order) {
        LocalService service = state.snapshot().service(order.serviceId());
        if (!order.appliesTo(service == null ? null : service.service())) {
            return Reply.failed(new IllegalStateException("the instance was deregistered or replaced"));
        }
        HealthCheck check = service == null
                ? MaintenanceChecks.ofNode(node.name(), order.reason())
                : MaintenanceChecks.ofService(node.name(), service.service(), order.reason());
        // An unchanged mode is saved again, because the last attempt may have failed.
        Reply<Done> written = order.enable() == isInMaintenance(check)
                ? save(new DefinitionChange(state.snapshot(), Set.of(), Set.of(check.checkId()), Set.of()))
                : setMaintenance(check, order.enable(), "");
        return written.map(_ -> true)
                .otherwise(_ -> Reply.of(false))
                .then(saved -> push.push().map(_ -> saved));
    }

    /** Returns whether the probes and TTL checks of an instance, or of the node if the ID is empty, have recently succeeded. */
    public boolean passedWithin(String serviceId, Duration age) {
        Map<String, LocalCheck> checks = state.snapshot().checks();
        return AwaitedChecks.toSucceedAgain(
                        checks.values().stream().map(LocalCheck::check).toList(), serviceId)
                .stream()
                .map(check -> Objects.requireNonNull(checks.get(check.checkId())))
                .filter(check -> !check.isMaintenance() && (check.kind().isProbe() || check.kind() == CheckKind.TTL))
                .allMatch(check -> runners.passedWithin(check.id(), age));
    }

    /** Another service may have registered an ordinary check under this ID. That must not block maintenance. */
    private boolean isInMaintenance(HealthCheck check) {
        LocalCheck existing = state.snapshot().check(check.checkId());
        return existing != null && existing.check().serviceId().equals(check.serviceId());
    }

    @GuardedBy("this")
    private Reply<Done> setMaintenance(HealthCheck check, boolean enable, String token) {
        return commit(snapshot -> enable
                ? snapshot.with(new LocalCheck(check, CheckTypeCodec.ZERO, token, Origin.API, null))
                : snapshot.withoutCheck(check.checkId()));
    }

    /**
     * Replaces the configured definitions after a reload, validating all of them first.
     *
     * @throws ConfiguredDefinitionException if a definition is invalid, in which case nothing has changed
     */
    public synchronized Reply<Done> reconfigure(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        return pushAfter(commit(snapshot -> converter.configuration(snapshot, null, services, checks)));
    }

    /** Throws {@link ConfiguredDefinitionException} if {@link #start} would. Changes nothing. */
    public void validate(StoredDefinitions stored, List<ServiceDefinition> services, List<CheckDefinition> checks) {
        Restoration restoration = new Restoration(node.name(), stored, List.of(), sidecars, 0);
        converter.configuration(restoration.services(), stored.ports(), services, checks);
    }

    /**
     * Loads the persisted and the configured definitions, and the results that the agent saved when it stopped. Call once,
     * before any registration.
     *
     * @throws ConfiguredDefinitionException if a definition is invalid
     */
    public synchronized void start(
            StoredDefinitions stored,
            List<ServiceDefinition> services,
            List<CheckDefinition> checks,
            List<SavedResult> results,
            long wallSeconds) {
        Restoration restoration = new Restoration(node.name(), stored, results, sidecars, wallSeconds);
        LocalSnapshot loaded = restoration.withChecks(
                converter.configuration(restoration.services(), stored.ports(), services, checks));
        state.update(_ -> loaded);
        for (LocalService service : loaded.services().values()) {
            if (service.origin() == Origin.CONFIG) {
                times.registered(service.id());
            }
        }
        stored.registeredMillis().forEach(times::restored);
        for (LocalCheck check : loaded.checks().values()) {
            if (check.isMaintenance() || restoration.isPlaceholder(check)) {
                continue;
            }
            CheckState resumed = restoration.lastResultOf(check);
            if (resumed == null) {
                runners.start(check);
            } else {
                runners.resume(check, resumed);
            }
        }
        store.write(restoration.outdated()).whenDone(_ -> {});
    }

    /** Makes a change that is undone unless it can be saved. The outcome does not depend on the caller staying. */
    @GuardedBy("this")
    private Reply<Done> register(UnaryOperator<LocalSnapshot> edit) {
        LocalSnapshot before = state.snapshot();
        DefinitionChange change = apply((snapshot, unsaved) -> {
            DefinitionChange made = DefinitionChange.of(snapshot, edit.apply(snapshot));
            unsaved.add(snapshot, made.ids());
            return made;
        });
        SharedCheckIds.inChange(before, change).forEach(warning -> LOG.warn("{}", warning));
        PendingReply<Done> settled = new PendingReply<>();
        store.write(change.puts(change.after())).whenDone(written -> {
            Reply<Done> cleanup = written instanceof Outcome.Success<Done> ? keep(change) : undo();
            cleanup.whenDone(_ -> settled.complete(written));
        });
        return pushAfter(settled);
    }

    /** Deletes the files of replaced checks only now, because a full disk would not take them back. */
    private synchronized Reply<Done> keep(DefinitionChange change) {
        state.edit((snapshot, unsaved) -> {
            unsaved.keepOldest();
            return snapshot;
        });
        state.announce(change.ids());
        List<StoreChange> drops = change.drops(change.after());
        drops.retainAll(Set.copyOf(change.drops(state.snapshot())));
        return drops.isEmpty() ? Reply.of(Done.DONE) : store.write(drops);
    }

    private synchronized Reply<Done> undo() {
        return save(apply((snapshot, unsaved) -> DefinitionChange.of(snapshot, unsaved.undoOldest(snapshot))));
    }

    @GuardedBy("this")
    private Reply<Done> deregister(UnaryOperator<LocalSnapshot> edit) {
        return pushAfter(commit(edit)
                .otherwise(cause -> Reply.failed(new UncheckedIOException(
                        cause.getMessage() + ". The deregistration is in effect, but a restart would undo it",
                        new IOException(cause)))));
    }

    /** Makes a change that stays in effect even if it cannot be saved. */
    @GuardedBy("this")
    private Reply<Done> commit(UnaryOperator<LocalSnapshot> edit) {
        return save(apply((snapshot, unsaved) -> {
            DefinitionChange made = DefinitionChange.of(snapshot, edit.apply(snapshot));
            unsaved.forget(made.ids());
            return made;
        }));
    }

    /** Updates the local state, and starts and stops the affected checks. */
    @GuardedBy("this")
    private DefinitionChange apply(BiFunction<LocalSnapshot, UnsavedRegistrations, DefinitionChange> edit) {
        List<DefinitionChange> computed = new ArrayList<>();
        state.edit((snapshot, unsaved) -> {
            computed.add(edit.apply(snapshot, unsaved));
            return computed.getFirst().after();
        });
        DefinitionChange change = computed.getFirst();
        for (String id : change.services()) {
            if (change.after().service(id) == null) {
                times.removed(id);
            } else {
                times.registered(id);
            }
        }
        List<LocalCheck> started = new ArrayList<>();
        for (String id : change.checks()) {
            LocalCheck check = change.after().check(id);
            if (check == null || check.isMaintenance()) {
                runners.stop(id);
            } else {
                started.add(check);
            }
        }
        // The state has changed, so the write that settles this change must follow whatever happens.
        started.forEach(check -> Tasks.run("start_check", () -> runners.start(check)));
        return change;
    }

    /** Queues the writes under the lock, so that the files change in the same order as the local state. */
    @GuardedBy("this")
    private Reply<Done> save(DefinitionChange change) {
        List<StoreChange> writes = change.drops(change.after());
        writes.addAll(change.puts(change.after()));
        return store.write(writes);
    }

    private Reply<Done> pushAfter(Reply<Done> saved) {
        return saved.then(_ -> push.push());
    }
}

package dev.praetor.agent.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.definition.ConfiguredDefinitionException;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.check.CheckDefinition;
import dev.praetor.check.CheckKind;
import dev.praetor.check.CheckRules;
import dev.praetor.check.CheckType;
import dev.praetor.check.CheckTypeCodec;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Registers and deregisters services and checks. This is the only class that updates the local state, running checks,
 * persisted definitions and catalog together. Callers must validate definitions first ({@link ServiceRules},
 * {@link CheckRules}).
 *
 * <p>Thread-safe. This object's lock serializes registrations. It is held while updating the local state and starting
 * checks, but not while writing to disk or to the catalog. Replies complete after both writes. A failed disk write
 * fails the reply; a failed catalog push does not, because it is retried.
 */
public final class Registrar {

    private final NodeIdentity node;
    private final LocalState state;
    private final CheckRunners runners;
    private final DefinitionStore store;
    private final CatalogPush push;
    private final SidecarSettings sidecars;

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
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            List<Registration> registrations = convert(
                    definition, token, origin, id -> ports(List.of(definition)).assign(id));
            if (origin == Origin.API) {
                LocalQuota.PROCESS.requireRoom(state.snapshot(), registrations);
            }
            registrations.forEach(registration -> add(registration, replaceExistingChecks, changes));
        }
        return finish(changes);
    }

    /**
     * Registers the configured services at startup.
     *
     * @param persisted the services that will be restored later, whose ports sidecars must not get
     * @throws ConfiguredDefinitionException if a definition is invalid
     */
    public Reply<Done> configure(List<ServiceDefinition> services, List<LocalService> persisted) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            SidecarPorts ports = new SidecarPorts(sidecars.sidecarPorts())
                    .reserveExisting(persisted)
                    .reserveDefined(services);
            convertConfigured(services, ports, "").forEach(registration -> add(registration, false, changes));
        }
        return finish(changes);
    }

    private SidecarPorts ports(List<ServiceDefinition> definitions) {
        return new SidecarPorts(sidecars.sidecarPorts())
                .reserveExisting(state.snapshot().services().values())
                .reserveDefined(definitions);
    }

    /** Converts a definition, and rejects it if this agent cannot run a check of the service or of its sidecar. */
    private List<Registration> convert(
            ServiceDefinition definition, String token, Origin origin, ToIntFunction<String> ports) {
        List<Registration> registrations = Registration.of(node.name(), definition, token, origin, sidecars, ports);
        for (Registration registration : registrations) {
            registration.checks().forEach(check -> reject(runners.rejection(check.type(), origin)));
        }
        return registrations;
    }

    private List<Registration> convertConfigured(
            List<ServiceDefinition> services, SidecarPorts ports, String errorPrefix) {
        List<Registration> registrations = new ArrayList<>();
        for (ServiceDefinition service : services) {
            try {
                reject(service.name().isEmpty() ? "Service name missing" : null);
                registrations.addAll(convert(service, service.token(), Origin.CONFIG, ports::assign));
            } catch (DefinitionRejectedException cause) {
                throw new ConfiguredDefinitionException(errorPrefix + "Failed to register service "
                        + GoQuote.quote(service.name()) + ": " + cause.getMessage());
            }
        }
        return registrations;
    }

    @GuardedBy("this")
    private void add(Registration registration, boolean replaceExistingChecks, List<StoreChange> changes) {
        LocalService local = registration.service();
        List<LocalCheck> checks = registration.checks();
        List<String> removedChecks =
                replaceExistingChecks ? idsNotIn(checks, state.snapshot().checksOf(local.id())) : List.of();
        state.update(snapshot -> {
            LocalSnapshot next = snapshot.with(local.replacing(snapshot.service(local.id())));
            for (String id : removedChecks) {
                next = next.withoutCheck(id);
            }
            for (LocalCheck check : checks) {
                next = withPreviousResult(next, check);
            }
            return next;
        });
        times.registered(local.id());
        put(local, changes);
        removedChecks.forEach(id -> stop(id, changes));
        checks.forEach(check -> start(check.id(), changes));
    }

    /**
     * Registers a check of the node or of a service.
     *
     * @throws UnknownServiceException if its service is not registered
     * @throws DefinitionRejectedException if this agent cannot run it
     */
    public Reply<Done> registerCheck(CheckDefinition definition, String token, Origin origin) {
        CheckType type = definition.type();
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            LocalSnapshot before = state.snapshot();
            NodeService service = null;
            if (!definition.serviceId().isEmpty()) {
                LocalService local = before.service(definition.serviceId());
                if (local == null) {
                    throw new UnknownServiceException(definition.serviceId());
                }
                service = local.service();
            }
            reject(runners.rejection(type, origin));
            HealthCheck check = Conversions.check(node.name(), definition, service, origin);
            LocalCheck local = new LocalCheck(check, type, token, origin, null);
            if (origin == Origin.API) {
                LocalQuota.PROCESS.requireRoom(before, local);
            }
            state.update(snapshot -> withPreviousResult(snapshot, local));
            start(local.id(), changes);
        }
        return finish(changes);
    }

    /** Removes a service with its checks and its sidecar; {@code null} when there is none with that ID. */
    public @Nullable Reply<Done> deregisterService(String id) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            if (state.snapshot().service(id) == null) {
                return null;
            }
            removeWithSidecar(id, changes);
        }
        return finish(changes);
    }

    /**
     * Deregisters a service that was removed through the servers, unless it has been registered again since. Also
     * deletes the persisted data of a service that is not registered.
     *
     * @param removedNanos the time of the removal, on this agent's monotonic clock
     */
    public Reply<Done> deregisterService(String id, long removedNanos) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            if (times.isAfter(id, removedNanos)) {
                return Reply.of(Done.DONE);
            }
            removeWithSidecar(id, changes);
        }
        return finish(changes);
    }

    @GuardedBy("this")
    private void removeWithSidecar(String id, List<StoreChange> changes) {
        remove(id, changes);
        LocalService sidecar = state.snapshot().service(Sidecars.id(id));
        if (sidecar != null && sidecar.service().locallyRegisteredAsSidecar()) {
            remove(sidecar.id(), changes);
        }
    }

    @GuardedBy("this")
    private void remove(String serviceId, List<StoreChange> changes) {
        List<String> checks = state.snapshot().checksOf(serviceId).stream()
                .map(LocalCheck::id)
                .toList();
        state.update(snapshot -> {
            LocalSnapshot next = snapshot.withoutService(serviceId);
            for (String check : checks) {
                next = next.withoutCheck(check);
            }
            return next;
        });
        times.removed(serviceId);
        changes.add(new StoreChange.DropService(serviceId));
        checks.forEach(check -> stop(check, changes));
    }

    /** Removes a check; {@code null} when there is none with that ID. */
    public @Nullable Reply<Done> deregisterCheck(String id) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            if (state.snapshot().check(id) == null) {
                return null;
            }
            state.update(snapshot -> snapshot.withoutCheck(id));
            stop(id, changes);
        }
        return finish(changes);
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
        return maintenance(Maintenance.ofNode(node.name(), reason), enable, token);
    }

    /** Enables or disables service maintenance mode. Returns {@code null} if there is no such service. */
    public @Nullable Reply<Done> serviceMaintenance(String serviceId, boolean enable, String reason, String token) {
        LocalService service = state.snapshot().service(serviceId);
        if (service == null) {
            return null;
        }
        return maintenance(Maintenance.ofService(node.name(), service.service(), reason), enable, token);
    }

    private Reply<Done> maintenance(HealthCheck check, boolean enable, String token) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            // Another service may have registered an ordinary check under this ID. That must not block maintenance.
            LocalCheck existing = state.snapshot().check(check.checkId());
            boolean enabled = existing != null && existing.check().serviceId().equals(check.serviceId());
            if (enable == enabled) {
                return Reply.of(Done.DONE);
            }
            if (enable) {
                LocalCheck local = new LocalCheck(check, CheckTypeCodec.ZERO, token, Origin.API, null);
                if (existing != null) {
                    stop(existing.id(), changes);
                }
                state.update(snapshot -> snapshot.with(local));
                changes.add(new StoreChange.PutCheck(local));
            } else {
                state.update(snapshot -> snapshot.withoutCheck(check.checkId()));
                changes.add(new StoreChange.DropCheck(check.checkId()));
            }
        }
        return finish(changes);
    }

    /**
     * Replaces the configured definitions after a reload, validating all of them first.
     *
     * @throws ConfiguredDefinitionException if a definition is invalid, in which case nothing has changed
     */
    public Reply<Done> reconfigure(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        List<StoreChange> changes = new ArrayList<>();
        synchronized (this) {
            List<Registration> registrations =
                    convertConfigured(services, ports(services), "Failed reloading services: ");
            rejectChecks(registrations, checks);
            LocalSnapshot before = state.snapshot();
            List<Reconfiguration> computed = new ArrayList<>();
            state.update(snapshot -> {
                Reconfiguration change = Reconfiguration.of(node.name(), snapshot, registrations, checks);
                computed.add(change);
                return change.next();
            });
            Reconfiguration change = computed.getLast();
            recordTimes(before, change.next());
            change.stopped().forEach(runners::stop);
            change.changed().forEach(runners::start);
            changes.addAll(change.stored());
        }
        return finish(changes);
    }

    @SuppressWarnings("ReferenceEquality") // a service that did not change stays the same object
    @GuardedBy("this")
    private void recordTimes(LocalSnapshot before, LocalSnapshot next) {
        for (String id : before.services().keySet()) {
            if (next.service(id) == null) {
                times.removed(id);
            }
        }
        for (LocalService service : next.services().values()) {
            if (before.service(service.id()) != service) {
                times.registered(service.id());
            }
        }
    }

    private void rejectChecks(List<Registration> services, List<CheckDefinition> checks) {
        Set<String> ids = new LinkedHashSet<>();
        services.forEach(registration -> ids.add(registration.service().id()));
        state.snapshot().services().values().stream()
                .filter(each -> each.origin() == Origin.API)
                .forEach(each -> ids.add(each.id()));
        for (CheckDefinition check : checks) {
            String reason = runners.rejection(check.type(), Origin.CONFIG);
            if (!check.serviceId().isEmpty() && !ids.contains(check.serviceId())) {
                reason = new UnknownServiceException(check.serviceId()).getMessage();
            } else if (check.effectiveId().isEmpty()) {
                reason = "CheckID missing";
            }
            if (reason != null) {
                throw new ConfiguredDefinitionException("Failed reloading checks: Failed to register check '"
                        + check.name() + "': " + reason + " " + CheckDefinitionFormat.of(check));
            }
        }
    }

    /**
     * Restores persisted definitions, and the results that the agent saved when it stopped. Configured definitions take
     * precedence. Call once, before serving clients.
     */
    public synchronized void restore(StoredDefinitions stored, List<SavedResult> results, long wallSeconds) {
        Restoration restoration = new Restoration(node.name(), stored, results, sidecars, wallSeconds);
        state.update(restoration::applyTo);
        stored.registeredMillis().forEach(times::restored);
        for (LocalCheck check : restoration.restoredChecks()) {
            if (check.check().type().equals(CheckKind.MAINTENANCE.apiName())) {
                continue;
            }
            CheckState resumed = restoration.stateOf(check);
            if (resumed == null) {
                runners.start(check);
            } else {
                runners.resume(check, resumed);
            }
        }
        store.write(restoration.outdated()).whenDone(outcome -> {});
    }

    private static LocalSnapshot withPreviousResult(LocalSnapshot snapshot, LocalCheck check) {
        return snapshot.with(check.replacing(snapshot.check(check.id())));
    }

    private static List<String> idsNotIn(List<LocalCheck> desired, List<LocalCheck> existing) {
        Set<String> ids = new LinkedHashSet<>();
        existing.forEach(check -> ids.add(check.id()));
        desired.forEach(check -> ids.remove(check.id()));
        return List.copyOf(ids);
    }

    private static void reject(@Nullable String reason) {
        if (reason != null) {
            throw new DefinitionRejectedException(reason);
        }
    }

    private static void put(LocalService service, List<StoreChange> changes) {
        changes.add(
                service.origin() == Origin.API
                        ? new StoreChange.PutService(service)
                        : new StoreChange.DropService(service.id()));
    }

    private void start(String checkId, List<StoreChange> changes) {
        LocalCheck check = Objects.requireNonNull(state.snapshot().check(checkId));
        changes.add(
                check.origin() == Origin.API ? new StoreChange.PutCheck(check) : new StoreChange.DropCheck(check.id()));
        runners.start(check);
    }

    private void stop(String checkId, List<StoreChange> changes) {
        changes.add(new StoreChange.DropCheck(checkId));
        runners.stop(checkId);
    }

    private Reply<Done> finish(List<StoreChange> changes) {
        Reply<Done> written = store.write(changes);
        return written.then(done -> push.push());
    }
}

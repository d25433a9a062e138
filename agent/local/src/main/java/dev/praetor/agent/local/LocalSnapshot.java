package dev.praetor.agent.local;

import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.state.table.HeapSize;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the agent's services and checks, ordered by ID. Unchanged entries keep their identity, and
 * the cost of an update does not depend on the number of entries.
 *
 * <p>A check always has the current name and tags of its service, whichever of the two was added last. A suspect check
 * always has its {@linkplain Suspicions mark} beside it, which cannot be added or removed on its own.
 */
public final class LocalSnapshot {

    public static final LocalSnapshot EMPTY = new LocalSnapshot(IdMap.empty(), IdMap.empty(), IdMap.empty(), 0, null);

    private final IdMap<LocalService> services;
    private final IdMap<LocalCheck> checks;
    /** The checks by service ID and check ID. */
    private final IdMap<IdMap<LocalCheck>> checksByService;

    private final long heapBytes;

    /** The edits since the last published snapshot, newest first. */
    private final @Nullable Edit edits;

    /** The addition, replacement or removal of one service or check. */
    private record Edit(
            boolean service, String id, @Nullable Edit before) {}

    private LocalSnapshot(
            IdMap<LocalService> services,
            IdMap<LocalCheck> checks,
            IdMap<IdMap<LocalCheck>> checksByService,
            long heapBytes,
            @Nullable Edit edits) {
        this.heapBytes = heapBytes;
        this.services = services;
        this.checks = checks;
        this.checksByService = checksByService;
        this.edits = edits;
    }

    /** The estimated memory of all services and checks. */
    long heapBytes() {
        return heapBytes;
    }

    /** All services by ID. */
    public Map<String, LocalService> services() {
        return services;
    }

    /** All checks by ID. */
    public Map<String, LocalCheck> checks() {
        return checks;
    }

    public @Nullable LocalService service(String id) {
        return services.get(id);
    }

    public @Nullable LocalCheck check(String id) {
        return checks.get(id);
    }

    /** Returns a service's checks, or the node checks for an empty ID. */
    public List<LocalCheck> checksOf(String serviceId) {
        IdMap<LocalCheck> found = checksByService.get(serviceId);
        return found == null ? List.of() : List.copyOf(found.values());
    }

    public LocalSnapshot with(LocalService service) {
        LocalSnapshot next = new LocalSnapshot(
                services.with(service.id(), service),
                checks,
                checksByService,
                heapBytes + HeapSize.growth(service(service.id()), service),
                new Edit(true, service.id(), edits));
        for (LocalCheck check : checksOf(service.id())) {
            if (!check.describes(service.service())) {
                next = next.with(check);
            }
        }
        return next;
    }

    public LocalSnapshot withoutService(String id) {
        return services.containsKey(id)
                ? new LocalSnapshot(
                        services.without(id),
                        checks,
                        checksByService,
                        heapBytes - HeapSize.of(service(id)),
                        new Edit(true, id, edits))
                : this;
    }

    LocalSnapshot withoutServiceAndChecks(String id) {
        LocalSnapshot next = withoutService(id);
        for (LocalCheck check : checksOf(id)) {
            next = next.withoutCheck(check.id());
        }
        return next;
    }

    /** Returns whether a check belongs to a service that is not registered. */
    boolean lacksServiceOf(LocalCheck check) {
        String id = check.check().serviceId();
        return !id.isEmpty() && service(id) == null;
    }

    public LocalSnapshot with(LocalCheck given) {
        if (given.check().isSuspicion()) {
            return this;
        }
        LocalService owner = service(given.check().serviceId());
        LocalCheck check = owner == null ? given : given.describing(owner.service());
        LocalCheck mark = check.mark();
        return mark == null
                ? put(check).remove(Suspicions.idFor(check.id()))
                : put(check).put(mark);
    }

    private LocalSnapshot put(LocalCheck check) {
        String service = check.check().serviceId();
        IdMap<IdMap<LocalCheck>> others = othersByService(check.id());
        IdMap<LocalCheck> siblings = others.get(service);
        return new LocalSnapshot(
                services,
                checks.with(check.id(), check),
                others.with(service, (siblings == null ? IdMap.<LocalCheck>empty() : siblings).with(check.id(), check)),
                heapBytes + HeapSize.growth(check(check.id()), check),
                new Edit(false, check.id(), edits));
    }

    public LocalSnapshot withoutCheck(String id) {
        return id.startsWith(HealthCheck.SUSPICION) ? this : remove(id).remove(Suspicions.idFor(id));
    }

    private LocalSnapshot remove(String id) {
        return checks.containsKey(id)
                ? new LocalSnapshot(
                        services,
                        checks.without(id),
                        othersByService(id),
                        heapBytes - HeapSize.of(check(id)),
                        new Edit(false, id, edits))
                : this;
    }

    /** Returns the by-service index without the given check. */
    private IdMap<IdMap<LocalCheck>> othersByService(String checkId) {
        LocalCheck check = checks.get(checkId);
        if (check == null) {
            return checksByService;
        }
        String service = check.check().serviceId();
        IdMap<LocalCheck> siblings = checksByService.get(service);
        if (siblings == null || siblings.size() == 1) {
            return checksByService.without(service);
        }
        return checksByService.with(service, siblings.without(checkId));
    }

    /** Returns a copy with an empty edit log, for publishing. */
    LocalSnapshot published() {
        return new LocalSnapshot(services, checks, checksByService, heapBytes, null);
    }

    /** Returns the changes since the last published snapshot. */
    LocalChange change() {
        Set<String> changedServices = new HashSet<>();
        Set<String> changedChecks = new HashSet<>();
        for (Edit edit = edits; edit != null; edit = edit.before()) {
            (edit.service() ? changedServices : changedChecks).add(edit.id());
        }
        return new LocalChange(changedServices, changedChecks);
    }
}

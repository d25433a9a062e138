package dev.praetor.agent.local;

import dev.praetor.base.time.Clock;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Warns of registrations that are valid, but probably do not work as intended. Thread-safe.
 *
 * <p>An instance that crashes without deregistering passes again when another program gets its port. Services may also share
 * a port on purpose, so only one that has passed and then failed is suspect. It stays suspect for a while after it passes
 * again, because the new program usually listens before it registers.
 */
public final class RegistrationWarnings implements LocalState.Listener {

    private static final Pattern DNS_LABEL = Pattern.compile("[A-Za-z0-9_-]{1,63}");
    private static final Duration SUSPECT_AFTER_RECOVERY = Duration.ofMinutes(1);

    private record Endpoint(String address, long port) {}

    private static final class Instance {
        final String name;
        final Endpoint endpoint;
        boolean hasPassed;
        boolean failing;

        @Nullable
        Long recoveredNanos;

        Instance(String name, Endpoint endpoint) {
            this.name = name;
            this.endpoint = endpoint;
        }

        boolean isSuspect(long now) {
            return failing || (recoveredNanos != null && now - recoveredNanos < SUSPECT_AFTER_RECOVERY.toNanos());
        }
    }

    private final LocalState state;
    private final Clock clock;
    private final Consumer<String> warn;
    private final Map<String, Instance> instances = new HashMap<>();
    private final Map<Endpoint, Set<String>> idsByEndpoint = new HashMap<>();

    public RegistrationWarnings(LocalState state, Clock clock, Consumer<String> warn) {
        this.state = state;
        this.clock = clock;
        this.warn = warn;
    }

    @Override
    public synchronized void changed(LocalChange change) {
        LocalSnapshot snapshot = state.snapshot();
        for (String id : change.services()) {
            update(id, snapshot.service(id));
        }
        for (String id : change.checks()) {
            LocalCheck check = snapshot.check(id);
            if (check != null) {
                noteHealth(check.check().serviceId(), snapshot);
            }
        }
    }

    private void update(String id, @Nullable LocalService registered) {
        NodeService service = registered == null ? null : registered.service();
        Instance next = service == null
                ? null
                : new Instance(service.service(), new Endpoint(service.address(), service.port()));
        Instance known = instances.get(id);
        if (known != null && next != null && known.name.equals(next.name) && known.endpoint.equals(next.endpoint)) {
            return;
        }
        if (known != null) {
            instances.remove(id);
            idsByEndpoint.computeIfPresent(known.endpoint, (_, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids);
        }
        if (next != null) {
            add(id, next);
        }
    }

    private void add(String id, Instance added) {
        if (!DNS_LABEL.matcher(added.name).matches()) {
            warn.accept("Service name \"" + added.name + "\" will not be discoverable via DNS."
                    + " Use at most 63 letters, digits and hyphens.");
        }
        instances.put(id, added);
        if (added.endpoint.port() == 0) {
            return;
        }
        Set<String> sharing = idsByEndpoint.computeIfAbsent(added.endpoint, _ -> new HashSet<>());
        for (String otherId : sharing) {
            Instance other = instances.get(otherId);
            if (other != null && !other.name.equals(added.name) && other.isSuspect(clock.nanoTime())) {
                warn.accept("Service \"" + id + "\" has the same address and port " + added.endpoint.port() + " as \""
                        + otherId + "\", which has failed. If that instance is gone, deregister it, or its callers will"
                        + " reach the wrong service.");
                break;
            }
        }
        sharing.add(id);
    }

    private void noteHealth(String serviceId, LocalSnapshot snapshot) {
        Instance instance = instances.get(serviceId);
        if (instance == null) {
            return;
        }
        List<LocalCheck> checks = snapshot.checksOf(serviceId);
        if (checks.stream()
                .anyMatch(check ->
                        !check.isMaintenance() && check.check().status().equals(HealthCheck.CRITICAL))) {
            instance.failing = instance.hasPassed;
            return;
        }
        if (instance.failing) {
            instance.recoveredNanos = clock.nanoTime();
        }
        instance.failing = false;
        instance.hasPassed = true;
    }
}

package dev.praetor.agent.central;

import dev.praetor.agent.follow.BlockingQueryLoop;
import dev.praetor.agent.local.CentralStatus;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.model.central.ServiceConfigResponse;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches one query and merges its results into the services that share it. Thread-safe. */
final class DefaultsWatch implements BlockingQueryLoop.Listener<ServiceConfigResponse> {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    private final DefaultsQuery query;
    private final LocalState state;
    private final BlockingQueryLoop<ServiceConfigResponse> loop;
    private final Set<String> services = ConcurrentHashMap.newKeySet();

    /** The last result, which stays in use while queries fail. */
    private volatile @Nullable ServiceConfigResponse defaults;

    private volatile boolean failing;

    DefaultsWatch(
            DefaultsQuery query,
            LocalState state,
            Function<DefaultsWatch, BlockingQueryLoop<ServiceConfigResponse>> loops) {
        this.query = query;
        this.state = state;
        this.loop = loops.apply(this);
    }

    DefaultsQuery query() {
        return query;
    }

    BlockingQueryLoop<ServiceConfigResponse> loop() {
        return loop;
    }

    /** Returns the IDs of the services that use this watch, as a mutable set. */
    Set<String> services() {
        return services;
    }

    boolean isFailing() {
        return failing;
    }

    @Override
    public void responded(ServiceConfigResponse response) {
        defaults = response;
        failing = false;
        services.forEach(this::apply);
    }

    @Override
    public void failed(Throwable cause) {
        if (!failing) {
            LOG.atWarn()
                    .addKeyValue("service", query.request().name())
                    .addKeyValue("error", cause.getMessage())
                    .log("Failed to read central service configuration, will retry");
        }
        failing = true;
        services.forEach(this::apply);
    }

    /** Brings a service up to date with the last result. */
    void apply(String id) {
        state.update(snapshot -> {
            LocalService local = snapshot.service(id);
            if (local == null || !query.equals(DefaultsQuery.of(local))) {
                return snapshot;
            }
            LocalService next = resolved(local);
            return next.equals(local) ? snapshot : snapshot.with(next);
        });
    }

    private LocalService resolved(LocalService local) {
        ServiceConfigResponse known = defaults;
        if (known != null) {
            return local.withDefaults(known);
        }
        if (local.central() == CentralStatus.MERGED) {
            return local;
        }
        return local.withoutDefaults(failing ? CentralStatus.UNAVAILABLE : CentralStatus.PENDING);
    }
}

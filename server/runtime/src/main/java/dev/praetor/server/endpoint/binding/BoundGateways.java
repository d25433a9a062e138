package dev.praetor.server.endpoint.binding;

import dev.praetor.base.memory.MemoryLimitException;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.table.StateReader;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Predicts the work of the {@link ApiGatewayController}. Pure. */
public final class BoundGateways {

    private BoundGateways() {}

    /** Returns a state's config entries, with the {@code bound-api-gateway} entries that the leader would write. */
    public static EntryLookup applyTo(StateReader state) {
        Map<EntryId, @Nullable ConfigEntry> written = new HashMap<>();
        for (BindingPlan.Write write : new BindingPlan(true).update(state, Set.of(), Instant.EPOCH)) {
            ConfigEntry entry = write.entry();
            if (entry instanceof BoundAPIGatewayConfigEntry) {
                written.put(
                        BindingPlan.id(entry.kind(), entry.name()),
                        write.operation().equals(ConfigEntryRequest.DELETE_CAS) ? null : entry);
            }
        }
        EntryLookup stored = ConfigTables.lookup(state);
        return (kind, name) -> {
            EntryId id = BindingPlan.id(kind, name);
            return written.containsKey(id) ? written.get(id) : stored.find(kind, name);
        };
    }

    /** Throws a {@link MemoryLimitException} if a gateway or route is by itself too large for the controller. */
    public static void requireBounded(ConfigEntry entry, StateReader state) {
        if (entry instanceof APIGatewayConfigEntry gateway) {
            GatewayBinding.requireBoundedStatus(gateway);
        } else if (Route.isRouteKind(entry.kind())) {
            BindingPlan.requireBounded(Route.of(entry), ConfigTables.lookup(state));
        }
    }
}

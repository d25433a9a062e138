package dev.praetor.state.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.memory.Budget;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ResourceReference;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.config.gateway.APIGatewayListener;
import dev.praetor.model.config.gateway.BoundAPIGatewayConfigEntry;
import dev.praetor.model.config.gateway.BoundAPIGatewayListener;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.StateReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Derives the links between API gateways and their services from the routes that the leader has bound. */
public final class ApiGatewayLinks {

    public static final String KIND = APIGatewayConfigEntry.KIND;

    private ApiGatewayLinks() {}

    /** Returns a gateway's links, sorted by service and port. */
    static List<GatewayService> of(StateReader state, String gateway) {
        return links(
                state,
                FindEntries.get(state, BoundAPIGatewayConfigEntry.KIND, gateway),
                _ -> true,
                GatewayLinks.readBudget());
    }

    /** Returns the links of all gateways to a service. */
    static List<GatewayService> to(StateReader state, String service) {
        Budget budget = GatewayLinks.readBudget();
        return FindEntries.ofKind(state, BoundAPIGatewayConfigEntry.KIND).stream()
                .flatMap(bound -> links(state, bound, name -> Names.same(name, service), budget).stream())
                .toList();
    }

    private static List<GatewayService> links(
            StateReader state, @Nullable ConfigEntry entry, Predicate<String> wanted, Budget budget) {
        if (!(entry instanceof BoundAPIGatewayConfigEntry bound)
                || !(FindEntries.get(state, KIND, bound.name()) instanceof APIGatewayConfigEntry gateway)) {
            return List.of();
        }
        Map<String, APIGatewayListener> byName = new HashMap<>();
        Lists.orEmpty(gateway.listeners()).forEach(listener -> byName.put(listener.name(), listener));
        Map<ResourceReference, List<APIGatewayListener>> byRoute = new HashMap<>();
        for (BoundAPIGatewayListener boundListener : Lists.orEmpty(bound.listeners())) {
            // The bound entry lags behind the gateway's.
            APIGatewayListener listener = byName.get(boundListener.name());
            if (listener != null) {
                Lists.orEmpty(boundListener.routes())
                        .forEach(route -> byRoute.computeIfAbsent(route, _ -> new ArrayList<>())
                                .add(listener));
            }
        }
        SortedSet<GatewayService> links = new TreeSet<>(GatewayLinks.ORDER);
        bound.services().routes().forEach((service, routes) -> {
            for (ResourceReference route : wanted.test(service) ? routes : List.<ResourceReference>of()) {
                for (APIGatewayListener listener : byRoute.getOrDefault(route, List.of())) {
                    budget.charge(GatewayLinks.LINK_BYTES);
                    links.add(GatewayLinks.link(gateway, service)
                            .port(listener.port())
                            .protocol(listener.protocol())
                            .build());
                }
            }
        });
        return List.copyOf(links);
    }
}

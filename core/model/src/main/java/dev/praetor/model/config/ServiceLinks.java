package dev.praetor.model.config;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceRoute;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplit;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the services that a config entry routes to. */
public final class ServiceLinks {

    private final String entryName;
    private final SortedSet<String> names = new TreeSet<>();

    private ServiceLinks(String entryName) {
        this.entryName = entryName;
    }

    /** Returns the target services, excluding the entry's own. Empty for kinds that do not route. */
    public static SortedSet<String> of(ConfigEntry entry) {
        ServiceLinks links = new ServiceLinks(entry.name());
        switch (entry) {
            case ServiceRouterConfigEntry router -> links.addRoutes(router);
            case ServiceSplitterConfigEntry splitter -> {
                for (ServiceSplit split : orEmpty(splitter.splits())) {
                    links.add(split.service());
                }
            }
            case ServiceResolverConfigEntry resolver -> links.addResolver(resolver);
            case IngressGatewayConfigEntry gateway -> links.addGateway(gateway);
            default -> {}
        }
        return links.names;
    }

    /** Returns a service and all that its router, and then splitters and resolvers, link to directly or indirectly. */
    public static Set<String> ofChain(EntryLookup entries, String service) {
        Set<String> linked = new HashSet<>(Set.of(service));
        ServiceRouterConfigEntry router = entries.router(service);
        if (router != null) {
            linked.addAll(of(router));
        }
        for (String kind : List.of(ServiceSplitterConfigEntry.KIND, ServiceResolverConfigEntry.KIND)) {
            Set<String> visited = new HashSet<>();
            Deque<String> pending = new ArrayDeque<>(linked);
            while (!pending.isEmpty()) {
                ConfigEntry entry = entries.find(kind, pending.pop());
                if (entry != null && visited.add(entry.name())) {
                    Set<String> next = of(entry);
                    linked.addAll(next);
                    pending.addAll(next);
                }
            }
        }
        return linked;
    }

    private void add(String service) {
        if (!service.isEmpty() && !service.equals(entryName)) {
            names.add(service);
        }
    }

    private void addRoutes(ServiceRouterConfigEntry router) {
        for (ServiceRoute route : orEmpty(router.routes())) {
            if (route.destination() != null) {
                add(route.destination().service());
            }
        }
    }

    private void addResolver(ServiceResolverConfigEntry resolver) {
        if (resolver.redirect() != null) {
            add(resolver.redirect().service());
        }
        if (resolver.failover() != null) {
            for (ServiceResolverFailover failover : resolver.failover().values()) {
                add(failover.service());
                for (ServiceResolverFailoverTarget target : orEmpty(failover.targets())) {
                    if (target.peer().isEmpty()) {
                        add(target.service());
                    }
                }
            }
        }
    }

    private void addGateway(IngressGatewayConfigEntry gateway) {
        for (IngressListener listener : orEmpty(gateway.listeners())) {
            for (IngressService service : orEmpty(listener.services())) {
                if (!service.name().equals("*")) {
                    names.add(service.name());
                }
            }
        }
    }
}

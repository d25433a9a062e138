package dev.praetor.state.config;

import dev.praetor.base.go.GoQuote;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.config.Protocols;
import dev.praetor.model.config.ServiceLinks;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceRouterConfigEntry;
import dev.praetor.model.config.chain.ServiceSplitterConfigEntry;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ProxyConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.state.command.CommandRejectedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates everything that a changed entry affects: discovery chains, ingress gateways and L7 intentions (semantics.md
 * row 12.9). Throws a {@link CommandRejectedException} with Consul's message.
 */
final class ServiceGraph {

    private static final String ALL = "*";

    private final Entries entries;
    private final ChainChecks checks;
    private final Set<String> services = new TreeSet<>();
    private final List<IngressGatewayConfigEntry> gateways = new ArrayList<>();
    private final List<ServiceIntentionsConfigEntry> intentions = new ArrayList<>();

    private ServiceGraph(Entries entries, ChainChecks checks) {
        this.checks = checks;
        this.entries = entries;
    }

    /**
     * @param removed whether the change is a delete
     */
    static void validate(Entries entries, ChainChecks checks, ConfigEntry changed, boolean removed) {
        ServiceGraph graph = new ServiceGraph(entries, checks);
        switch (changed) {
            case ServiceIntentionsConfigEntry written when !removed -> graph.intentions.add(written);
            case IngressGatewayConfigEntry written when !removed -> graph.gateways.add(written);
            case ProxyConfigEntry _ -> graph.addAll();
            case ServiceConfigEntry _,
                    ServiceRouterConfigEntry _,
                    ServiceSplitterConfigEntry _,
                    ServiceResolverConfigEntry _ -> graph.addDependentsOf(changed.name());
            default -> {
                return;
            }
        }
        graph.check(changed instanceof IngressGatewayConfigEntry);
    }

    private List<ConfigEntry> chains() {
        List<ConfigEntry> chains = new ArrayList<>();
        chains.addAll(entries.all(ServiceRouterConfigEntry.class, ServiceRouterConfigEntry.KIND));
        chains.addAll(entries.all(ServiceSplitterConfigEntry.class, ServiceSplitterConfigEntry.KIND));
        chains.addAll(entries.all(ServiceResolverConfigEntry.class, ServiceResolverConfigEntry.KIND));
        return chains;
    }

    private void addAll() {
        chains().forEach(entry -> services.add(entry.name()));
        gateways.addAll(entries.all(IngressGatewayConfigEntry.class, IngressGatewayConfigEntry.KIND));
        intentions.addAll(entries.all(ServiceIntentionsConfigEntry.class, ServiceIntentionsConfigEntry.KIND));
    }

    private void addDependentsOf(String service) {
        services.add(service);
        for (ConfigEntry entry : chains()) {
            if (ServiceLinks.of(entry).contains(service)) {
                services.add(entry.name());
            }
        }
        for (IngressGatewayConfigEntry gateway :
                entries.all(IngressGatewayConfigEntry.class, IngressGatewayConfigEntry.KIND)) {
            if (ServiceLinks.of(gateway).contains(service)) {
                gateways.add(gateway);
            }
        }
        intentions.addAll(entries.all(ServiceIntentionsConfigEntry.class, ServiceIntentionsConfigEntry.KIND));
    }

    private void check(boolean newGateway) {
        gateways.forEach(gateway -> services.addAll(ServiceLinks.of(gateway)));
        intentions.stream().filter(ServiceGraph::hasL7Permissions).forEach(entry -> services.add(entry.name()));
        Map<String, ChainCompiler.Summary> chains = new HashMap<>();
        services.forEach(service -> chains.put(service, checks.require(entries, service)));
        for (IngressGatewayConfigEntry gateway : gateways) {
            if (gateway.listeners() != null) {
                gateway.listeners().forEach(listener -> requireProtocol(listener, chains, newGateway));
            }
        }
        for (ServiceIntentionsConfigEntry entry : intentions) {
            ChainCompiler.Summary chain = chains.get(entry.name());
            if (hasL7Permissions(entry) && chain != null && !Protocols.isHttp(chain.protocol())) {
                throw new CommandRejectedException("service " + GoQuote.quote(entry.name()) + " has protocol "
                        + GoQuote.quote(chain.protocol())
                        + ", which is incompatible with L7 intentions permissions");
            }
        }
    }

    private static boolean hasL7Permissions(ServiceIntentionsConfigEntry entry) {
        return !entry.name().equals(ALL)
                && entry.sources() != null
                && entry.sources().stream()
                        .anyMatch(source -> source.permissions() != null
                                && !source.permissions().isEmpty());
    }

    /** An existing TCP listener may keep a service whose protocol changes later. */
    private static void requireProtocol(
            IngressListener listener, Map<String, ChainCompiler.Summary> chains, boolean newGateway) {
        if (listener.services() == null) {
            return;
        }
        for (IngressService service : listener.services()) {
            ChainCompiler.Summary chain = chains.get(service.name());
            if (chain == null || chain.protocol().equals(listener.protocol())) {
                continue;
            }
            if (newGateway || !listener.protocol().equals("tcp") || chain.routes()) {
                throw new CommandRejectedException("service " + GoQuote.quote(service.name()) + " has protocol "
                        + GoQuote.quote(chain.protocol()) + ", which does not match defined listener protocol "
                        + GoQuote.quote(listener.protocol()));
            }
        }
    }
}

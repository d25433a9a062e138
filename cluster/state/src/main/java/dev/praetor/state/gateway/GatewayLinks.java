package dev.praetor.state.gateway;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.memory.Budget;
import dev.praetor.base.memory.HeapShare;
import dev.praetor.model.catalog.GatewayService;
import dev.praetor.model.catalog.GatewayServiceBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.config.gateway.IngressGatewayConfigEntry;
import dev.praetor.model.config.gateway.IngressListener;
import dev.praetor.model.config.gateway.IngressService;
import dev.praetor.model.config.gateway.LinkedService;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.tree.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the links between ingress or terminating gateways and their services. An ingress wildcard matches every
 * service in the mesh. A terminating wildcard matches every destination, and every service with an instance that is not
 * native.
 */
public final class GatewayLinks {

    public static final String INGRESS = IngressGatewayConfigEntry.KIND;
    public static final String TERMINATING = TerminatingGatewayConfigEntry.KIND;

    private static final String WILDCARD = "*";
    private static final String SERVERS = "consul";
    private static final List<String> KINDS = List.of(INGRESS, TERMINATING);
    static final Comparator<GatewayService> ORDER = Comparator.comparing(
                    (GatewayService link) -> Names.lower(link.service().name()))
            .thenComparingInt(GatewayService::port);

    private static final List<Interest> ENTRIES_AND_INSTANCES =
            List.of(ConfigTables.ENTRIES.interest(Scope.LOCAL), MarkKind.SERVICE_NAMES.interest(Scope.LOCAL, ""));

    /** Covers everything that links depend on. The protocol of a service depends on entries of several kinds. */
    static final Interest INTEREST = new Interest.AnyOf(ENTRIES_AND_INSTANCES);

    static final int LINK_BYTES = 256;

    private GatewayLinks() {}

    /** Returns the index of the last change that could have affected a link. */
    static @Unsigned long index(StateReader state) {
        return Math.max(
                state.table(ConfigTables.ENTRIES).lastChange(),
                state.table(CatalogTables.SERVICES).lastChange());
    }

    /** Returns the interest in the links, and in the nodes and checks of some instances. */
    static Interest interestWith(Stream<@Nullable NodeService> instances) {
        Set<Interest> parts = new LinkedHashSet<>(ENTRIES_AND_INSTANCES);
        instances
                .filter(Objects::nonNull)
                .forEach(instance -> parts.add(new Interest.Service(Scope.LOCAL, Names.lower(instance.service()))));
        return new Interest.AnyOf(List.copyOf(parts));
    }

    /** Returns the links of all gateways. */
    public static List<GatewayService> all(StateReader state) {
        Budget budget = readBudget();
        return KINDS.stream()
                .flatMap(kind -> FindEntries.ofKind(state, kind).stream())
                .flatMap(entry -> of(state, entry, budget).stream())
                .toList();
    }

    /** Returns the links of a gateway, sorted by service and port. */
    public static List<GatewayService> of(StateReader state, String gateway) {
        return KINDS.stream()
                .flatMap(kind -> of(state, FindEntries.get(state, kind, gateway)).stream())
                .toList();
    }

    /** Returns whether an ingress or terminating gateway has this name. */
    static boolean hasEntry(StateReader state, String gateway) {
        return KINDS.stream().anyMatch(kind -> FindEntries.get(state, kind, gateway) != null);
    }

    /** Wildcards multiply gateways and listeners by services. */
    static Budget readBudget() {
        return Budget.of(
                HeapShare.GATEWAY_LINKS.bytes(),
                "the list of gateway services",
                "use fewer wildcards; " + HeapShare.REMEDY);
    }

    /** Returns the links that an entry defines, sorted by service and port. Empty for entries of other kinds. */
    public static List<GatewayService> of(StateReader state, @Nullable ConfigEntry entry) {
        return of(state, entry, readBudget());
    }

    /** Like {@link #of(StateReader, ConfigEntry)}. A log command must pass an unlimited budget. */
    public static List<GatewayService> of(StateReader state, @Nullable ConfigEntry entry, Budget budget) {
        SortedSet<GatewayService> links = new TreeSet<>(ORDER);
        if (entry instanceof IngressGatewayConfigEntry ingress) {
            orEmpty(ingress.listeners()).forEach(listener -> addListener(state, ingress, listener, links, budget));
        } else if (entry instanceof TerminatingGatewayConfigEntry terminating) {
            addTerminating(state, terminating, links);
            budget.charge((long) LINK_BYTES * links.size());
        }
        return List.copyOf(links);
    }

    /** Returns the names of the gateways of one kind in front of a service, without expanding their wildcards. */
    public static List<String> gatewaysOf(StateReader state, String service, String kind) {
        if (!KINDS.contains(kind) || service.equals(WILDCARD)) {
            return List.of();
        }
        List<String> gateways = new ArrayList<>();
        for (ConfigEntry entry : FindEntries.ofKind(state, kind)) {
            List<String> names = listedNames(entry);
            if (names.stream().anyMatch(name -> Names.same(name, service))
                    || (names.contains(WILDCARD) && matchesWildcard(state, service, kind))) {
                gateways.add(entry.name());
            }
        }
        return List.copyOf(gateways);
    }

    /** Returns whether any terminating gateway has a wildcard. */
    public static boolean hasTerminatingWildcard(StateReader state) {
        return FindEntries.ofKind(state, TERMINATING).stream()
                .anyMatch(entry -> listedNames(entry).contains(WILDCARD));
    }

    /** Returns the service names as they appear in a gateway's entry, including the wildcard. */
    public static List<String> listedNames(@Nullable ConfigEntry entry) {
        return switch (entry) {
            case IngressGatewayConfigEntry ingress ->
                orEmpty(ingress.listeners()).stream()
                        .flatMap(listener -> orEmpty(listener.services()).stream())
                        .map(IngressService::name)
                        .toList();
            case TerminatingGatewayConfigEntry terminating ->
                orEmpty(terminating.services()).stream()
                        .map(LinkedService::name)
                        .toList();
            case null, default -> List.of();
        };
    }

    /** Adds the named services first, so that their settings take precedence over the wildcard's. */
    private static void addListener(
            StateReader state, ConfigEntry entry, IngressListener listener, Set<GatewayService> links, Budget budget) {
        Function<IngressService, GatewayServiceBuilder> link = service -> link(entry, service.name())
                .port(listener.port())
                .protocol(listener.protocol())
                .hosts(service.hosts());
        IngressService wildcard = null;
        for (IngressService service : orEmpty(listener.services())) {
            if (service.name().equals(WILDCARD)) {
                wildcard = service;
            } else {
                links.add(link.apply(service)
                        .serviceKind(serviceKind(
                                state, service.name(), entry.raftIndex().modifyIndex()))
                        .build());
            }
        }
        if (wildcard == null) {
            return;
        }
        for (String name : wildcardMatches(state, INGRESS)) {
            budget.charge(LINK_BYTES);
            if (hasProtocol(state, name, listener.protocol())) {
                links.add(fromWildcard(state, entry, link.apply(wildcard), name));
            }
        }
    }

    private static void addTerminating(
            StateReader state, TerminatingGatewayConfigEntry entry, Set<GatewayService> links) {
        Function<LinkedService, GatewayServiceBuilder> link = service -> link(entry, service.name())
                .caFile(service.caFile())
                .certFile(service.certFile())
                .keyFile(service.keyFile())
                .sni(service.sni())
                .autoHostRewrite(!service.disableAutoHostRewrite());
        LinkedService wildcard = null;
        for (LinkedService service : orEmpty(entry.services())) {
            if (service.name().equals(WILDCARD)) {
                wildcard = service;
            } else {
                links.add(link.apply(service)
                        .serviceKind(serviceKind(state, service.name(), 0))
                        .build());
            }
        }
        if (wildcard == null) {
            return;
        }
        for (String name : wildcardMatches(state, TERMINATING)) {
            links.add(fromWildcard(state, entry, link.apply(wildcard), name));
        }
    }

    static GatewayServiceBuilder link(ConfigEntry entry, String service) {
        @Unsigned long written = entry.raftIndex().modifyIndex();
        return new GatewayServiceBuilder()
                .gateway(new ServiceName(entry.name()))
                .service(new ServiceName(service))
                .gatewayKind(entry.kind())
                .raftIndex(new RaftIndex(written, written));
    }

    /** Like Consul, reports the kind of a catalog service only if it was registered after the entry was written. */
    private static GatewayService fromWildcard(
            StateReader state, ConfigEntry entry, GatewayServiceBuilder link, String service) {
        return link.service(new ServiceName(service))
                .fromWildcard(true)
                .serviceKind(serviceKind(state, service, entry.raftIndex().modifyIndex()))
                .build();
    }

    private static String serviceKind(StateReader state, String service, @Unsigned long registeredAfter) {
        Cursor<ServiceInstance> instances = instances(state, service);
        if (instances.next()) {
            return instances.value().service().raftIndex().createIndex() > registeredAfter
                    ? GatewayService.SERVICE
                    : "";
        }
        return isDestination(state, service) ? GatewayService.DESTINATION : "";
    }

    private static SortedSet<String> wildcardMatches(StateReader state, String kind) {
        SortedSet<String> names = new TreeSet<>();
        if (kind.equals(INGRESS)) {
            state.table(CatalogTables.SERVICES)
                    .rows(CatalogTables.SERVICES_BY_DESTINATION)
                    .prefix(Scope.LOCAL.prefix())
                    .toList()
                    .forEach(instance -> names.add(CatalogTables.destination(instance.service())));
        } else {
            state.table(CatalogTables.SERVICE_NAMES)
                    .rows()
                    .prefix(Scope.LOCAL.prefix())
                    .toList()
                    .forEach(summary -> names.add(summary.name()));
            FindEntries.ofKind(state, ServiceConfigEntry.KIND).forEach(entry -> names.add(entry.name()));
        }
        names.removeIf(name -> !matchesWildcard(state, name, kind));
        return names;
    }

    private static boolean matchesWildcard(StateReader state, String service, String kind) {
        if (Names.same(service, SERVERS) || service.equals(WILDCARD)) {
            return false;
        }
        if (kind.equals(INGRESS)) {
            return state.table(CatalogTables.SERVICES)
                    .rows(CatalogTables.SERVICES_BY_DESTINATION)
                    .hasPrefix(new KeyBuilder().name(service).build());
        }
        Cursor<ServiceInstance> instances = instances(state, service);
        while (instances.next()) {
            NodeService instance = instances.value().service();
            if (instance.kind().isEmpty() && !instance.connect().connectNative()) {
                return true;
            }
        }
        return isDestination(state, service);
    }

    private static boolean hasProtocol(StateReader state, String service, String protocol) {
        try {
            return ChainCompiler.validate(ConfigTables.lookup(state), service)
                    .protocol()
                    .equals(protocol);
        } catch (ChainException invalid) {
            // A service with a broken chain must not hide the others.
            return false;
        }
    }

    private static boolean isDestination(StateReader state, String service) {
        return FindEntries.get(state, ServiceConfigEntry.KIND, service) instanceof ServiceConfigEntry defaults
                && defaults.destination() != null;
    }

    private static Cursor<ServiceInstance> instances(StateReader state, String service) {
        return state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_NAME)
                .prefix(new KeyBuilder().name(service).build());
    }
}

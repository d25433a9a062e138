package dev.praetor.state.peering;

import dev.praetor.model.chain.ChainCompiler;
import dev.praetor.model.chain.ChainException;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryTarget;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.ExportedService;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ServiceConsumer;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.FindEntries;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.mesh.MeshInstances;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.StateReader;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives what is exported to whom from the {@code exported-services} entry and the catalog. */
public final class Exports {

    private static final String ALL = "*";
    private static final String SERVERS = "consul";
    private static final List<String> ROUTING_KINDS = List.of("service-router", "service-splitter", "service-resolver");

    private Exports() {}

    /** Returns the peers of each exported service, whether or not their peerings exist. */
    public static SortedMap<String, SortedSet<String>> consumers(StateReader state) {
        SortedMap<String, SortedSet<String>> consumers = new TreeMap<>();
        for (ExportedService export : entries(state)) {
            List<String> peers = peers(export);
            if (!peers.isEmpty()) {
                for (String name : export.name().equals(ALL) ? typicalServices(state) : List.of(export.name())) {
                    consumers.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(peers);
                }
            }
        }
        consumers.remove(SERVERS);
        return consumers;
    }

    /** Returns the services whose instances are exported to a peer. */
    public static SortedSet<String> services(StateReader state, String peer) {
        SortedSet<String> names = named(state, peer);
        if (names.remove(ALL)) {
            names.addAll(typicalServices(state));
        }
        names.remove(SERVERS);
        return names;
    }

    /**
     * Returns the discovery chains that a peer may call through the mesh gateways, by service. Chains that are invalid
     * or lead to the servers are omitted.
     */
    public static SortedMap<String, CompiledDiscoveryChain> chains(StateReader state, String peer, String datacenter) {
        SortedSet<String> routed = routedServices(state);
        Set<String> linked = terminatingGatewayServices(state);
        SortedSet<String> names = services(state, peer);
        names.removeIf(name -> !routed.contains(name)
                && !linked.contains(name)
                && !linked.contains(ALL)
                && !hasMeshEndpoints(state, name));
        if (named(state, peer).contains(ALL)) {
            names.addAll(routed);
        }
        SortedMap<String, CompiledDiscoveryChain> chains = new TreeMap<>();
        for (String name : names) {
            CompiledDiscoveryChain chain = compile(state, name, datacenter);
            if (chain != null && !name.equals(SERVERS) && !leadsTo(chain, SERVERS)) {
                chains.put(name, chain);
            }
        }
        return chains;
    }

    /** Returns the peers that can reach a service, because it or a chain that leads to it is exported to them. */
    static SortedSet<String> peersOf(StateReader state, String service, String datacenter) {
        SortedSet<String> peers = new TreeSet<>();
        Set<String> routed = routedServices(state);
        for (ExportedService export : entries(state)) {
            String name = export.name();
            if (name.equals(ALL)
                    || name.equals(service)
                    || (routed.contains(name) && leadsTo(compile(state, name, datacenter), service))) {
                peers.addAll(peers(export));
            }
        }
        return peers;
    }

    public static Collection<DiscoveryTarget> targets(CompiledDiscoveryChain chain) {
        return chain.targets() == null ? List.of() : chain.targets().values();
    }

    private static boolean leadsTo(@Nullable CompiledDiscoveryChain chain, String service) {
        return chain != null
                && targets(chain).stream()
                        .anyMatch(target ->
                                target.peer().isEmpty() && target.service().equals(service));
    }

    private static @Nullable CompiledDiscoveryChain compile(StateReader state, String service, String datacenter) {
        try {
            return ChainCompiler.compile(
                    ConfigTables.lookup(state),
                    service,
                    datacenter,
                    Objects.requireNonNullElse(CaTables.trustDomain(state), ""),
                    ChainOverrides.NONE);
        } catch (ChainException invalid) {
            return null;
        }
    }

    private static SortedSet<String> named(StateReader state, String peer) {
        return entries(state).stream()
                .filter(export -> peers(export).contains(peer))
                .map(ExportedService::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<ExportedService> entries(StateReader state) {
        return FindEntries.get(state, ExportedServicesConfigEntry.KIND, "default")
                        instanceof ExportedServicesConfigEntry entry
                ? Objects.requireNonNullElse(entry.services(), List.of())
                : List.of();
    }

    private static List<String> peers(ExportedService export) {
        return export.consumers() == null
                ? List.of()
                : export.consumers().stream()
                        .map(ServiceConsumer::peer)
                        .filter(peer -> !peer.isEmpty())
                        .toList();
    }

    private static SortedSet<String> routedServices(StateReader state) {
        return ROUTING_KINDS.stream()
                .flatMap(kind -> FindEntries.ofKind(state, kind).stream())
                .map(ConfigEntry::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> terminatingGatewayServices(StateReader state) {
        Set<String> names = new HashSet<>();
        for (ConfigEntry entry : FindEntries.ofKind(state, TerminatingGatewayConfigEntry.KIND)) {
            if (entry instanceof TerminatingGatewayConfigEntry gateway && gateway.services() != null) {
                gateway.services().forEach(service -> names.add(service.name()));
            }
        }
        return names;
    }

    private static boolean hasMeshEndpoints(StateReader state, String service) {
        return state.table(CatalogTables.SERVICES)
                .rows(CatalogTables.SERVICES_BY_DESTINATION)
                .hasPrefix(new KeyBuilder().name(service).build());
    }

    private static List<String> typicalServices(StateReader state) {
        return MeshInstances.typicalServices(state);
    }
}

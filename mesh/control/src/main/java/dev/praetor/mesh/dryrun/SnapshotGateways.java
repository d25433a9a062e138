package dev.praetor.mesh.dryrun;

import dev.praetor.base.Lists;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.input.ServiceSettings;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.mesh.source.PeerInputs;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.config.EntryLookup;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QueryOptionsCodec;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.endpoint.config.StoredNames;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.federation.FederationTables;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.gateway.ListServiceGateways;
import dev.praetor.state.peering.PeeringQueries;
import dev.praetor.state.peering.PeeringTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The part of {@link SnapshotInputs} that concerns gateways. Whatever the caller may not read is absent. */
record SnapshotGateways(StateSnapshot state, String datacenter, Authorizer caller) {

    List<Instance> terminatingGateways(String service) {
        List<CheckServiceNode> gateways = mayRead(service)
                ? new ListServiceGateways(service, Proxy.TERMINATING_GATEWAY)
                        .run(state)
                        .value()
                : List.of();
        return Instance.of(visible(gateways), "", datacenter);
    }

    List<Instance> plainInstances(Input.PlainInstances key) {
        List<CheckServiceNode> subset = Filters.keep(
                instances(key.service()),
                Filters.expression(
                        new QueryOptionsBuilder().filter(key.filter()).build(), CheckServiceNodeSelectors.ALL));
        return Instance.of(subset, key.service(), datacenter);
    }

    List<String> serviceNames() {
        return new ListServices()
                .run(state).value().keySet().stream()
                        .filter(this::mayRead)
                        .sorted()
                        .toList();
    }

    ServiceSettings serviceDefaults(String service) {
        EntryLookup readable = mayRead(service) ? ConfigTables.lookup(state) : (_, _) -> null;
        return ServiceSettings.of(CentralConfig.resolve(
                readable,
                new ServiceConfigRequest(
                        service, datacenter, new MeshGatewayConfig(""), "", null, QueryOptionsCodec.ZERO)));
    }

    List<WildcardService> wildcardServices(Input.WildcardServices key) {
        return WildcardService.of(
                GatewayLinks.of(state, key.gateway()).stream()
                        .filter(link -> mayRead(link.gateway().name())
                                && mayRead(link.service().name()))
                        .toList(),
                key.kind());
    }

    /** Returns the datacenters that have a federation state, because the WAN pool is not part of the state. */
    List<String> datacenters() {
        return Stream.concat(Stream.of(datacenter), federationStates().map(FederationState::datacenter))
                .distinct()
                .sorted()
                .toList();
    }

    Map<String, List<Instance>> federatedGateways() {
        Map<String, List<Instance>> gateways = new HashMap<>();
        federationStates()
                .forEach(each -> gateways.put(
                        each.datacenter(),
                        Instance.of(visible(Lists.orEmpty(each.meshGateways())), "", each.datacenter())));
        return gateways;
    }

    List<Server> servers() {
        return Server.of(instances("consul"));
    }

    Map<String, List<String>> exports() {
        Map<String, List<String>> peers = new HashMap<>(PeerInputs.peersByService(
                new PeeringQueries.ListExportedChains(datacenter).run(state).value()));
        peers.keySet().removeIf(service -> !mayRead(service));
        return peers;
    }

    Map<String, List<ServiceAddress>> dialedPeers() {
        return caller.allows(Resource.PEERING, Access.READ, "")
                ? PeerInputs.addressesByServerName(PeeringTables.all(state))
                : Map.of();
    }

    private Stream<FederationState> federationStates() {
        return state.table(FederationTables.STATES).rows().prefix(new byte[0]).toList().stream();
    }

    private List<CheckServiceNode> instances(String service) {
        return visible(new ListCheckServiceNodes(service, false).run(state).value());
    }

    private List<CheckServiceNode> visible(List<CheckServiceNode> instances) {
        return AclFilters.HEALTHY_INSTANCES.viewFor(caller).apply(instances);
    }

    private boolean mayRead(String service) {
        return StoredNames.mayRead(caller, service, state);
    }
}

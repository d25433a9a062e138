package dev.praetor.mesh.source;

import static dev.praetor.base.Lists.orEmpty;
import static dev.praetor.mesh.source.InputQueries.SOME_PATIENCE;

import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.Server;
import dev.praetor.envoy.input.ServiceSettings;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.mesh.graph.Result;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedGatewayServices;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.model.federation.DatacenterIndexedCheckServiceNodes;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.GatewayMethods;
import dev.praetor.protocol.HealthMethods;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The RPCs behind the inputs that concern gateways. */
record GatewayQueries(InputQueries queries) {
    InputQuery<?, List<Instance>> terminatingGateways(Input.TerminatingGateways input) {
        return queries.blocking(
                GatewayMethods.SERVICE_GATEWAYS,
                options -> service(input.service(), options)
                        .serviceKind(Proxy.TERMINATING_GATEWAY)
                        .build(),
                IndexedCheckServiceNodes::meta,
                response -> Instance.of(orEmpty(response.nodes()), "", datacenter()),
                SOME_PATIENCE);
    }

    InputQuery<?, List<Instance>> plainInstances(Input.PlainInstances input) {
        return queries.blocking(
                HealthMethods.SERVICE_NODES,
                options -> service(
                                input.service(),
                                QueryOptionsBuilder.from(options)
                                        .filter(input.filter())
                                        .build())
                        .build(),
                IndexedCheckServiceNodes::meta,
                response -> Instance.of(orEmpty(response.nodes()), input.service(), datacenter()),
                SOME_PATIENCE);
    }

    InputQuery<?, List<String>> serviceNames() {
        return queries.blocking(
                CatalogMethods.LIST_SERVICES,
                this::local,
                IndexedServices::meta,
                response -> Stream.ofNullable(response.services())
                        .flatMap(services -> services.keySet().stream())
                        .sorted()
                        .toList(),
                SOME_PATIENCE);
    }

    InputQuery<?, ServiceSettings> serviceDefaults(Input.ServiceDefaults input) {
        return queries.blocking(
                ConfigMethods.RESOLVE_SERVICE_CONFIG,
                options -> new ServiceConfigRequest(
                        input.service(), datacenter(), new MeshGatewayConfig(""), "", null, options),
                ServiceConfigResponse::queryMeta,
                ServiceSettings::of,
                SOME_PATIENCE);
    }

    InputQuery<?, List<WildcardService>> wildcardServices(Input.WildcardServices input) {
        return queries.blocking(
                GatewayMethods.GATEWAY_SERVICES,
                options -> service(input.gateway(), options).build(),
                IndexedGatewayServices::meta,
                response -> WildcardService.of(orEmpty(response.services()), input.kind()),
                SOME_PATIENCE);
    }

    InputQuery<List<String>, List<String>> datacenters() {
        return new InputQuery<>(
                options -> queries.call(CatalogMethods.LIST_DATACENTERS, new DatacentersRequest(options)),
                null,
                names -> Result.of(names.stream().sorted().toList()),
                SOME_PATIENCE);
    }

    InputQuery<?, Map<String, List<Instance>>> federatedGateways() {
        return queries.blocking(
                FederationMethods.LIST_MESH_GATEWAYS,
                this::local,
                DatacenterIndexedCheckServiceNodes::meta,
                response -> Stream.ofNullable(response.datacenterNodes())
                        .flatMap(nodes -> nodes.entrySet().stream())
                        .collect(Collectors.toUnmodifiableMap(
                                Map.Entry::getKey,
                                entry -> Instance.of(orEmpty(entry.getValue()), "", entry.getKey()))),
                SOME_PATIENCE);
    }

    InputQuery<?, List<Server>> servers() {
        return queries.blocking(
                HealthMethods.SERVICE_NODES,
                options -> service("consul", options).build(),
                IndexedCheckServiceNodes::meta,
                response -> Server.of(orEmpty(response.nodes())),
                SOME_PATIENCE);
    }

    private ServiceSpecificRequestBuilder service(String name, QueryOptions options) {
        return new ServiceSpecificRequestBuilder()
                .datacenter(datacenter())
                .serviceName(name)
                .options(options);
    }

    private DCSpecificRequest local(QueryOptions options) {
        return new DCSpecificRequest(datacenter(), null, QuerySourceCodec.ZERO, "", options);
    }

    private String datacenter() {
        return queries.agent().datacenter();
    }
}

package dev.praetor.mesh.source;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.reply.Reply;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.IntentionRule;
import dev.praetor.envoy.input.LeafCertificate;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.TrustBundle;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.MeshGatewayConfig;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.chain.ChainOverrides;
import dev.praetor.model.chain.CompiledDiscoveryChain;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryChainResponse;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.IndexedConfigEntries;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.intention.IndexedIntentionMatches;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryMatch;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.query.PreparedQueryExecuteRequest;
import dev.praetor.model.query.PreparedQueryExecuteResponse;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySource;
import dev.praetor.model.request.QuerySourceBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.RaftIndexCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.DiscoveryChainMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.RpcResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The RPC behind each input. They are all Consul's, so a client agent also works with Consul servers. */
record InputQueries(Environment agent) {

    /** For inputs that may come from an unreachable datacenter. Envoy can use the other upstreams meanwhile. */
    static final int NO_PATIENCE = 0;

    /** Enough retries to outlast a leader election. */
    static final int SOME_PATIENCE = 5;

    /** For inputs without which a proxy is useless. */
    private static final int UNLIMITED_PATIENCE = Integer.MAX_VALUE;

    <Q, R, T> InputQuery<R, T> blocking(
            Method<Q, R> method,
            Function<QueryOptions, Q> request,
            Function<R, QueryMeta> meta,
            Function<R, T> reduce,
            int timeout) {
        return new InputQuery<>(
                options -> call(method, request.apply(options)),
                response -> meta.apply(response).index(),
                response -> Result.of(reduce.apply(response)),
                timeout);
    }

    <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return agent.router().call(method, request, Caller.SELF).map(RpcResponse::value);
    }

    InputQuery<?, CompiledDiscoveryChain> chain(Input.Chain input) {
        ChainOverrides overrides = input.overrides();
        return blocking(
                DiscoveryChainMethods.GET,
                options -> new DiscoveryChainRequest(
                        input.service(),
                        input.datacenter(),
                        "default",
                        "default",
                        new MeshGatewayConfig(overrides.meshGatewayMode()),
                        overrides.protocol(),
                        overrides.connectTimeout(),
                        agent.datacenter(),
                        options),
                DiscoveryChainResponse::meta,
                response -> Objects.requireNonNull(response.chain(), "the response has no chain"),
                SOME_PATIENCE);
    }

    InputQuery<?, List<Instance>> instances(Input.Instances input) {
        return blocking(
                HealthMethods.SERVICE_NODES,
                options -> new ServiceSpecificRequestBuilder()
                        .datacenter(input.datacenter())
                        .serviceName(input.service())
                        .connect(true)
                        .options(QueryOptionsBuilder.from(options)
                                .filter(input.queryFilter())
                                .build())
                        .build(),
                IndexedCheckServiceNodes::meta,
                response -> Instance.of(orEmpty(response.nodes()), input.service(), input.datacenter()),
                input.datacenter().equals(agent.datacenter()) ? SOME_PATIENCE : NO_PATIENCE);
    }

    InputQuery<PreparedQueryExecuteResponse, List<Instance>> preparedQuery(Input.QueryInstances input) {
        QuerySource source = new QuerySourceBuilder()
                .datacenter(agent.datacenter())
                .node(agent.node())
                .build();
        return new InputQuery<>(
                options -> call(
                        QueryMethods.EXECUTE,
                        new PreparedQueryExecuteRequest(
                                input.datacenter(), input.query(), 0, true, source, source, options)),
                null,
                response ->
                        Result.of(Instance.of(orEmpty(response.nodes()), response.service(), response.datacenter())),
                NO_PATIENCE);
    }

    InputQuery<?, List<Instance>> meshGateways(Input.MeshGateways input) {
        return blocking(
                InternalMethods.SERVICE_DUMP,
                options -> new ServiceDumpRequest(
                        input.datacenter(), "mesh-gateway", true, true, QuerySourceCodec.ZERO, "", options),
                IndexedNodesWithGateways::meta,
                response -> Instance.of(orEmpty(response.nodes()), "", input.datacenter()),
                input.datacenter().equals(agent.datacenter()) ? SOME_PATIENCE : NO_PATIENCE);
    }

    InputQuery<?, List<IntentionRule>> intentions(Input.Intentions input, WildcardRules wildcards) {
        IntentionQueryMatch match = new IntentionQueryMatch(
                "destination", List.of(new IntentionMatchEntry("", "default", input.service())), false);
        return blocking(
                IntentionMethods.MATCH,
                options -> new IntentionQueryRequest(agent.datacenter(), "", match, null, null, options),
                IndexedIntentionMatches::meta,
                response -> Stream.ofNullable(response.matches())
                        .flatMap(List::stream)
                        .flatMap(intentions -> orEmpty(intentions).stream())
                        .map(IntentionRule::of)
                        .map(wildcards::share)
                        .toList(),
                UNLIMITED_PATIENCE);
    }

    InputQuery<?, List<String>> allowedServices(
            Method<ServiceSpecificRequest, IndexedServiceList> method, String source) {
        return blocking(
                method,
                options -> new ServiceSpecificRequestBuilder()
                        .datacenter(agent.datacenter())
                        .serviceName(source)
                        .options(options)
                        .build(),
                IndexedServiceList::meta,
                response -> orEmpty(response.services()).stream()
                        .map(ServiceName::name)
                        .sorted()
                        .toList(),
                SOME_PATIENCE);
    }

    InputQuery<?, Optional<ConfigEntry>> entry(Input.Entry input) {
        return blocking(
                ConfigMethods.GET,
                options -> new ConfigEntryQuery(input.kind(), input.name(), agent.datacenter(), options),
                ConfigEntryResponse::meta,
                response -> Optional.ofNullable(response.entry()).map(InputQueries::withoutIndexes),
                SOME_PATIENCE);
    }

    InputQuery<?, List<ConfigEntry>> entries(Input.Entries input) {
        return blocking(
                ConfigMethods.LIST,
                options -> new ConfigEntryQuery(input.kind(), "", agent.datacenter(), options),
                IndexedConfigEntries::meta,
                response -> response.entries().stream()
                        .map(InputQueries::withoutIndexes)
                        .sorted(Comparator.comparing(ConfigEntry::name))
                        .toList(),
                SOME_PATIENCE);
    }

    InputQuery<IndexedCARoots, TrustBundle> roots(Input.Roots input) {
        return new InputQuery<>(
                options -> call(
                        ConnectCaMethods.ROOTS,
                        new DCSpecificRequest(agent.datacenter(), null, QuerySourceCodec.ZERO, "", options)),
                response -> response.meta().index(),
                response -> {
                    List<String> pems = orEmpty(response.roots()).stream()
                            .map(CARoot::rootCert)
                            .toList();
                    return pems.isEmpty() || response.trustDomain().isEmpty()
                            ? Result.waitingFor(input)
                            : Result.of(TrustBundle.of(response.trustDomain(), pems));
                },
                UNLIMITED_PATIENCE);
    }

    InputQuery<IssuedCert, LeafCertificate> leaf(Input.Leaf input) {
        return leaf(
                new LeafKey(LeafKey.Kind.SERVICE, agent.datacenter(), input.service(), input.dnsNames(), List.of()),
                UNLIMITED_PATIENCE);
    }

    /**
     * Has a short timeout. A mesh gateway needs its certificate only for exported HTTP services, and its other
     * resources should not wait for it.
     */
    InputQuery<IssuedCert, LeafCertificate> gatewayLeaf() {
        return leaf(
                new LeafKey(LeafKey.Kind.MESH_GATEWAY, agent.datacenter(), Proxy.MESH_GATEWAY, List.of(), List.of()),
                SOME_PATIENCE);
    }

    private InputQuery<IssuedCert, LeafCertificate> leaf(LeafKey key, int timeout) {
        return new InputQuery<>(
                options -> agent.leaves().read(key, options),
                leaf -> leaf.raftIndex().modifyIndex(),
                leaf -> Result.of(new LeafCertificate(leaf.certPem(), leaf.privateKeyPem())),
                timeout);
    }

    private static ConfigEntry withoutIndexes(ConfigEntry entry) {
        return entry.withHashAndIndex(0, RaftIndexCodec.ZERO);
    }
}

package dev.praetor.state.catalog;

import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeAddressFilter;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.state.table.Change;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.RowCount;
import dev.praetor.state.table.Scope;
import dev.praetor.state.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The catalog tables. Names and IDs are case-insensitive (semantics.md row 4.4). */
public final class CatalogTables {

    static final String SIDECAR = "connect-proxy";

    public static final Table<Node> NODES = new Table<>(
            4,
            "nodes",
            ClusterVersion.BASELINE,
            RowCodec.of(NodeCodec.INSTANCE),
            node -> nodeKey(node.node()),
            node -> node.raftIndex().modifyIndex());

    /** Nodes by ID, if they have one. */
    public static final Index<Node> NODES_BY_ID =
            NODES.index(node -> node.id().isEmpty() ? null : idKey(Scope.LOCAL, node.id()));

    /** Nodes by the {@linkplain #addressKey hash} of their address, then by name. */
    static final Index<Node> NODES_BY_ADDRESS =
            NODES.unmeteredIndex(node -> addressKey(Scope.LOCAL, NodeAddressFilter.canonical(node.address()))
                    .name(node.node())
                    .build());

    public static final Table<ServiceInstance> SERVICES = new Table<>(
                    5,
                    "services",
                    ClusterVersion.BASELINE,
                    ServiceInstance.CODEC,
                    instance -> serviceKey(instance.node(), instance.service().id()),
                    instance -> instance.service().raftIndex().modifyIndex())
            .withInterests(CatalogTables::ownedInterests);

    /** Instances by service name, node and ID. */
    public static final Index<ServiceInstance> SERVICES_BY_NAME =
            SERVICES.index(instance -> instanceKey(instance.service().service(), instance));

    /** Mesh endpoints by destination service. */
    public static final Index<ServiceInstance> SERVICES_BY_DESTINATION = SERVICES.index(instance -> {
        String destination = destination(instance.service());
        return destination.isEmpty() ? null : instanceKey(destination, instance);
    });

    /** Instances that have their own address, by its {@linkplain #addressKey hash}, then by node and ID. */
    static final Index<ServiceInstance> SERVICES_BY_ADDRESS = SERVICES.unmeteredIndex(instance -> {
        NodeService service = instance.service();
        return service.address().isEmpty()
                ? null
                : addressKey(Scope.LOCAL, service.address())
                        .name(instance.node())
                        .name(service.id())
                        .build();
    });

    /** The instances that are neither plain services nor sidecars, by node and ID. */
    static final Index<ServiceInstance> GATEWAYS =
            SERVICES.unmeteredIndex(instance -> isGateway(instance.service().kind()) ? SERVICES.key(instance) : null);

    static final RowCount<ServiceInstance> SIDECAR_COUNT =
            SERVICES.count(instance -> instance.service().kind().equals(SIDECAR));

    static final RowCount<ServiceInstance> NATIVE_COUNT =
            SERVICES.count(instance -> instance.service().connect().connectNative());

    /** The instances that are neither mesh components nor the servers' own service. */
    static final RowCount<ServiceInstance> BILLABLE_COUNT = SERVICES.count(instance ->
            instance.service().kind().isEmpty() && !instance.service().service().equals("consul"));

    public static final Table<HealthCheck> CHECKS = new Table<>(
            6,
            "checks",
            ClusterVersion.BASELINE,
            RowCodec.of(HealthCheckCodec.INSTANCE),
            check -> checkKey(check.node(), check.checkId()),
            check -> check.raftIndex().modifyIndex());

    /** Checks by node and service ID; node checks have an empty service ID. */
    public static final Index<HealthCheck> CHECKS_BY_SERVICE_ID = CHECKS.index(check -> new KeyBuilder()
            .name(check.node())
            .name(check.serviceId())
            .name(check.checkId())
            .build());

    /** Service checks by service name, then by node. */
    public static final Index<HealthCheck> CHECKS_BY_SERVICE_NAME =
            CHECKS.index(check -> check.serviceName().isEmpty()
                    ? null
                    : new KeyBuilder()
                            .name(check.serviceName())
                            .name(check.node())
                            .name(check.checkId())
                            .build());

    /** Checks by status, then by node. */
    public static final Index<HealthCheck> CHECKS_BY_STATUS = CHECKS.index(check -> new KeyBuilder()
            .name(check.status())
            .name(check.node())
            .name(check.checkId())
            .build());

    /** The checks that are not passing, by node and ID. */
    static final Index<HealthCheck> FAILING_CHECKS =
            CHECKS.unmeteredIndex(check -> check.isPassing() ? null : CHECKS.key(check));

    public static final Table<ServiceSummary> SERVICE_NAMES = new Table<>(
            7,
            "service_names",
            ClusterVersion.BASELINE,
            ServiceSummary.CODEC,
            summary -> summaryKey(summary.name()),
            summary -> 0);

    private CatalogTables() {}

    /** Returns the interest in one cluster-owned instance. Their node is too large to watch as a whole. */
    static Interest ownedInterest(String id) {
        return new Interest.Subject(Scope.LOCAL, 'A', Names.lower(id));
    }

    private static void ownedInterests(Change<ServiceInstance> change, Consumer<Interest> visitor) {
        ServiceInstance instance = change.after() == null ? change.before() : change.after();
        if (instance != null && Agentless.isNode(instance.node())) {
            visitor.accept(ownedInterest(instance.service().id()));
        }
    }

    public static byte[] nodeKey(String node) {
        return nodeKey(Scope.LOCAL, node);
    }

    static byte[] nodeKey(Scope scope, String node) {
        return new KeyBuilder(scope).name(node).build();
    }

    /** Returns the key for a node ID, or the key prefix for a partial ID. */
    static byte[] idKey(Scope scope, String id) {
        return new KeyBuilder(scope)
                .raw(Names.lower(id.replace("-", "")).getBytes(StandardCharsets.UTF_8))
                .build();
    }

    /** Starts a key with the hash of an address, which can have any length. Readers must compare the addresses. */
    static KeyBuilder addressKey(Scope scope, String address) {
        return new KeyBuilder(scope).number(address.hashCode());
    }

    public static byte[] serviceKey(String node, String id) {
        return new KeyBuilder().name(node).name(id).build();
    }

    private static byte[] instanceKey(String name, ServiceInstance instance) {
        return new KeyBuilder()
                .name(name)
                .name(instance.node())
                .name(instance.service().id())
                .build();
    }

    public static byte[] checkKey(String node, String checkId) {
        return new KeyBuilder().name(node).name(checkId).build();
    }

    public static byte[] summaryKey(String name) {
        return new KeyBuilder().text(name).build();
    }

    /** Returns the service that an instance serves in the mesh, or an empty string. */
    public static String destination(NodeService service) {
        if (service.kind().equals(SIDECAR)) {
            return service.proxy().destinationServiceName();
        }
        return service.connect().connectNative() ? service.service() : "";
    }

    static boolean isGateway(String kind) {
        return !kind.isEmpty() && !kind.equals(SIDECAR);
    }
}

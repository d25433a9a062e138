package dev.praetor.agent.xds;

import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.MeshKeys;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalProxies;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.base.Lists;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Time;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.grpc.Method;
import dev.praetor.grpc.MethodLimiter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.registry.PublicMethods;
import dev.praetor.mesh.ads.AdsServer;
import dev.praetor.mesh.ads.Fleet;
import dev.praetor.mesh.ads.ProxyStatuses;
import dev.praetor.mesh.dataplane.DataplaneProto;
import dev.praetor.mesh.dataplane.DataplaneService;
import dev.praetor.mesh.source.CatalogRegistrations;
import dev.praetor.mesh.source.DefaultPolicy;
import dev.praetor.mesh.source.Environment;
import dev.praetor.mesh.source.Grants;
import dev.praetor.mesh.source.Registrations;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.connect.ProxyStatusCodec;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.ServerNode;
import dev.praetor.server.auth.StateTokenResolver;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agent's xDS server, which is created when the first proxy connects. Thread-safe. */
public final class AgentMesh {

    private static final String ADS = "envoy.service.discovery.v3.AggregatedDiscoveryService/";

    /** Envoy's requests take about 50 KB, plus the names of its resources. */
    private static final int MAX_ADS_REQUEST_BYTES = 8 << 20;

    private static final Status STATE_OF_THE_WORLD = new Status(
            Status.Code.UNKNOWN,
            "not implemented: state-of-the-world xDS is not supported; set ads_config.api_type to DELTA_GRPC");

    private final RuntimeConfig config;
    private final Supplier<RuntimeConfig> current;
    private final LocalState local;
    private final Supplier<String> defaultToken;
    private final Router router;
    private final LocalPermissions permissions;
    private final DefaultPolicy defaultPolicy;
    private final MeshCertificates certificates;
    private final Time time;
    private final Metrics metrics;
    private volatile @Nullable AdsServer ads;
    private volatile boolean tlsPortDialed;

    /**
     * @param current supplies the configuration as of the last reload
     */
    public AgentMesh(
            Supplier<RuntimeConfig> current,
            LocalState local,
            Supplier<String> defaultToken,
            Router router,
            LocalPermissions permissions,
            DefaultPolicy defaultPolicy,
            MeshCertificates certificates,
            Time time,
            Metrics metrics) {
        this.config = current.get();
        this.current = current;
        this.local = local;
        this.defaultToken = defaultToken;
        this.router = router;
        this.permissions = permissions;
        this.defaultPolicy = defaultPolicy;
        this.certificates = certificates;
        this.time = time;
        this.metrics = metrics;
    }

    /** Registers {@code GET /v1/praetor/connect/proxies}. */
    public void register(Routes routes, AclGuard guard) {
        routes.get("/v1/praetor/connect/proxies", "List the agent's proxies and their xDS status")
                .query("service=NAME")
                .returns(ProxyStatus[].class)
                .onWorker()
                .handler(guard.withPermissions(request -> {
                    String service = request.parameters().text("service");
                    return granted -> {
                        List<ProxyStatus> found = statuses(granted, service);
                        boolean hidden = found.size()
                                < statuses(Permissions.UNLIMITED, service).size();
                        return Reply.of(QueryMetaHeaders.filtered(
                                Response.json(JsonLists.encode(found, ProxyStatusCodec.INSTANCE)), granted, hidden));
                    };
                }));
    }

    private List<ProxyStatus> statuses(Permissions granted, String service) {
        return statuses(granted).stream()
                .filter(status -> service.isEmpty() || status.service().equalsIgnoreCase(service))
                .toList();
    }

    /** Lists the proxies that are connected to or registered with this agent, if the caller may see them. */
    public List<ProxyStatus> statuses(Permissions granted) {
        AdsServer started = ads;
        List<NodeService> proxies = local.snapshot().services().values().stream()
                .map(LocalService::service)
                .filter(service -> !service.kind().isEmpty())
                .toList();
        return ProxyStatuses.visible(
                config.node().name(),
                started == null ? List.of() : Lists.concat(started.connected(), started.denied()),
                proxies,
                granted);
    }

    /** Prepares for the agent's stop, which then ends the streams. Idempotent. */
    public void stop() {
        AdsServer started = ads;
        if (started != null) {
            started.releaseIdleProxies();
        }
    }

    /** Records a connection to {@code ports.grpc_tls}, whether or not its handshake succeeds. */
    public void onTlsConnection() {
        tlsPortDialed = true;
    }

    /** Returns whether any program other than a peer has connected to {@code ports.grpc_tls} since the agent started. */
    public boolean wasTlsPortDialed() {
        return tlsPortDialed;
    }

    public List<HealthCheck> localChecks() {
        return local.snapshot().checks().values().stream()
                .map(LocalCheck::check)
                .toList();
    }

    /**
     * Returns the mesh's methods for the gRPC ports.
     *
     * @param server {@code null} on a client agent
     */
    public PublicMethods.Extension methods(@Nullable ServerNode server) {
        return (methods, limited) -> {
            methods.addBidi(
                    ADS + "DeltaAggregatedResources",
                    MAX_ADS_REQUEST_BYTES,
                    (opening, responder) -> ads(server).begin(opening, responder));
            methods.addBidi(ADS + "StreamAggregatedResources", (_, responder) -> {
                responder.end(STATE_OF_THE_WORLD);
                return _ -> {};
            });
            return server == null ? List.of() : addDataplane(methods, limited, server);
        };
    }

    private List<Service> addDataplane(Methods.Builder methods, MethodLimiter limited, ServerNode server) {
        DataplaneService service =
                new DataplaneService(config.node().datacenter(), permissions::of, server.consensus()::snapshot);
        Map.<String, Method>of(
                        PublicMethods.DATAPLANE_FEATURES, service::features,
                        PublicMethods.DATAPLANE_BOOTSTRAP, service::bootstrapParams)
                .forEach((name, method) -> methods.add(name, limited.apply(name, RateClass.READ, method)));
        return List.of(DataplaneProto.SERVICE);
    }

    private synchronized AdsServer ads(@Nullable ServerNode server) {
        AdsServer started = ads;
        if (started == null) {
            started = new AdsServer(environment(server), AdsServer.newPool(), this::updatesPerSecond, metrics);
            if (server != null && config.settings().get(MeshKeys.ENABLE_XDS_LOAD_BALANCING)) {
                started.balance(() -> Fleet.of(server));
            }
            ads = started;
        }
        return started;
    }

    /** Unlike in Consul, there is no limit by default, because an update costs far less. */
    private double updatesPerSecond() {
        return current.get().settings().get(MeshKeys.XDS_UPDATE_MAX_PER_SECOND);
    }

    private Environment environment(@Nullable ServerNode server) {
        Registrations own = new LocalRegistrations(config.node().name(), new LocalProxies(local, defaultToken));
        return new Environment(
                config.node().name(),
                config.node().datacenter(),
                config.network().advertise(),
                ipv6(),
                Stream.of(config.get(DnsKeys.DOMAIN), config.get(DnsKeys.ALT_DOMAIN))
                        .filter(domain -> !domain.isEmpty())
                        .map(domain -> domain.endsWith(".") ? domain : domain + ".")
                        .toList(),
                defaultPolicy,
                router,
                grants(server),
                server == null ? own : new CatalogRegistrations(own, server.watches(), time.timers()),
                certificates::read,
                time.clock(),
                time.timers(),
                new Random());
    }

    private Proxy.AgentIpv6 ipv6() {
        if (config.network().advertisesIpv6()) {
            return Proxy.AgentIpv6.ADVERTISED;
        }
        return SidecarSettings.usesIpv6(config.network()) ? Proxy.AgentIpv6.BOUND : Proxy.AgentIpv6.NONE;
    }

    private Grants grants(@Nullable ServerNode server) {
        if (server == null) {
            Grants enforced = Grants.ofClient(permissions::of);
            return token -> (permissions.isOff() ? Grants.UNLIMITED : enforced).resolve(token);
        }
        return permissions.isOff()
                ? Grants.UNLIMITED
                : Grants.ofServer(
                        permissions::of,
                        token -> StateTokenResolver.isLocal(server.consensus().snapshot(), token));
    }
}

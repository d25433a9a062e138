package dev.praetor.grpc.registry;

import dev.praetor.grpc.Method;
import dev.praetor.grpc.MethodLimiter;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.acl.AclProto;
import dev.praetor.grpc.acl.Login;
import dev.praetor.grpc.acl.Logout;
import dev.praetor.grpc.ca.CaProto;
import dev.praetor.grpc.ca.Sign;
import dev.praetor.grpc.ca.WatchRoots;
import dev.praetor.grpc.discovery.DiscoveryProto;
import dev.praetor.grpc.discovery.ReadyServers;
import dev.praetor.grpc.discovery.WatchServers;
import dev.praetor.grpc.dns.DnsProto;
import dev.praetor.grpc.health.Health;
import dev.praetor.grpc.health.HealthProto;
import dev.praetor.grpc.operator.OperatorProto;
import dev.praetor.grpc.operator.TransferLeader;
import dev.praetor.grpc.proto.Service;
import dev.praetor.grpc.reflection.Reflection;
import dev.praetor.protocol.RateClass;
import dev.praetor.protocol.Router;
import dev.praetor.server.ServerNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The methods served on the gRPC ports, {@code ports.grpc} and {@code ports.grpc_tls} (wire-grpc.md sections 2 and 7).
 */
public final class PublicMethods {

    /** The method names, which are also used for rate limiting. */
    public static final String WATCH_SERVERS = "hashicorp.consul.serverdiscovery.ServerDiscoveryService/WatchServers";

    public static final String DNS_QUERY = "hashicorp.consul.dns.DNSService/Query";
    public static final String LOGIN = "hashicorp.consul.acl.ACLService/Login";
    public static final String LOGOUT = "hashicorp.consul.acl.ACLService/Logout";

    public static final String DATAPLANE_FEATURES =
            "hashicorp.consul.dataplane.DataplaneService/GetSupportedDataplaneFeatures";
    public static final String DATAPLANE_BOOTSTRAP =
            "hashicorp.consul.dataplane.DataplaneService/GetEnvoyBootstrapParams";

    public static final String WATCH_ROOTS = "hashicorp.consul.connectca.ConnectCAService/WatchRoots";
    public static final String SIGN = "hashicorp.consul.connectca.ConnectCAService/Sign";
    private static final String TRANSFER_LEADER = "hashicorp.consul.internal.operator.OperatorService/TransferLeader";
    private static final String HEALTH = "grpc.health.v1.Health";

    private static final List<String> MESH_SERVICES = List.of(
            "hashicorp.consul.internal.peerstream.PeerStreamService", "hashicorp.consul.resource.ResourceService");

    private PublicMethods() {}

    /** Adds the services of a higher module. */
    @FunctionalInterface
    public interface Extension {

        /**
         * Adds methods, and returns the services that reflection describes.
         *
         * @param limiter applies the rate limits
         */
        List<Service> addTo(Methods.Builder methods, MethodLimiter limiter);
    }

    /**
     * Returns the methods of a server.
     *
     * @param router forwards calls to the server that must handle them
     * @param dns handles {@link #DNS_QUERY}
     * @param limiter applies the rate limits
     */
    public static Methods ofServer(
            ServerNode node, Router router, Method dns, MethodLimiter limiter, Extension... extensions) {
        Methods.Builder methods = new Methods.Builder()
                .add(
                        WATCH_SERVERS,
                        limiter.apply(
                                WATCH_SERVERS,
                                RateClass.READ,
                                new WatchServers(ReadyServers.of(node), node.admission())));
        addCa(methods, router, node, limiter);
        return buildWithCommonMethods(
                methods, List.of(CaProto.SERVICE, DiscoveryProto.SERVICE), router, dns, limiter, extensions);
    }

    /** Returns the methods of a client agent. Server discovery is available only on servers. */
    public static Methods ofClient(Router router, Method dns, Extension... extensions) {
        return buildWithCommonMethods(new Methods.Builder(), List.of(), router, dns, MethodLimiter.NONE, extensions);
    }

    /** Adds the CA service, which only servers have. */
    static void addCa(Methods.Builder methods, Router router, ServerNode node, MethodLimiter limiter) {
        methods.add(
                        WATCH_ROOTS,
                        limiter.apply(WATCH_ROOTS, RateClass.READ, new WatchRoots(node.router(), node.admission())))
                .add(SIGN, limiter.apply(SIGN, RateClass.WRITE, new Sign(router)));
    }

    /** Adds the methods that are also served on the server port. */
    static Methods.Builder addSharedMethods(Methods.Builder methods, Router router, MethodLimiter limiter) {
        return methods.add(LOGIN, limiter.apply(LOGIN, RateClass.WRITE, new Login(router)))
                .add(LOGOUT, limiter.apply(LOGOUT, RateClass.WRITE, new Logout(router)))
                .add(TRANSFER_LEADER, new TransferLeader(router));
    }

    private static Methods buildWithCommonMethods(
            Methods.Builder methods,
            List<Service> extraServices,
            Router router,
            Method dns,
            MethodLimiter limiter,
            Extension... extensions) {
        addSharedMethods(methods, router, limiter).add(DNS_QUERY, limiter.apply(DNS_QUERY, RateClass.READ, dns));
        List<Service> services = new ArrayList<>(extraServices);
        for (Extension extension : extensions) {
            services.addAll(extension.addTo(methods, limiter));
        }
        Set<String> healthy = Set.copyOf(methods.services());
        methods.add(HEALTH + "/Check", new Health(healthy, false)).add(HEALTH + "/Watch", new Health(healthy, true));
        services.addAll(List.of(AclProto.SERVICE, OperatorProto.SERVICE, DnsProto.SERVICE, HealthProto.SERVICE));
        Reflection.addTo(methods, services);
        MESH_SERVICES.forEach(
                name -> methods.disable(name, new Status(Code.UNIMPLEMENTED, name + " is not supported")));
        return methods.build();
    }
}

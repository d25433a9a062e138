package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.MESH;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceListCodec;
import dev.praetor.model.mesh.IndexedServiceTopology;
import dev.praetor.model.mesh.IndexedServiceTopologyCodec;
import dev.praetor.model.mesh.ManualVirtualIpsRequest;
import dev.praetor.model.mesh.ManualVirtualIpsRequestCodec;
import dev.praetor.model.mesh.ManualVirtualIpsResponse;
import dev.praetor.model.mesh.ManualVirtualIpsResponseCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods for virtual IPs and for the connections between services (wire-rpc.md section 5). */
public final class SidecarMethods {

    /** Lists the services that intentions allow a service to call, sorted by name. */
    public static final Method<ServiceSpecificRequest, IndexedServiceList> INTENTION_UPSTREAMS = new Method<>(
            "Internal.IntentionUpstreams",
            PermissionRules.of(filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedServiceListCodec.INSTANCE);

    /** Like {@link #INTENTION_UPSTREAMS}, for service defaults that have a {@code Destination}. */
    public static final Method<ServiceSpecificRequest, IndexedServiceList> INTENTION_UPSTREAMS_DESTINATION =
            new Method<>(
                    "Internal.IntentionUpstreamsDestination",
                    PermissionRules.of(filter(SERVICE)),
                    RateClass.READ,
                    Routing.read(),
                    ServiceSpecificRequestCodec.INSTANCE,
                    IndexedServiceListCodec.INSTANCE);

    /** Reads a service's upstreams and downstreams. */
    public static final Method<ServiceSpecificRequest, IndexedServiceTopology> SERVICE_TOPOLOGY = new Method<>(
            "Internal.ServiceTopology",
            PermissionRules.of(
                    require(SERVICE, READ, ServiceSpecificRequest::serviceName), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedServiceTopologyCodec.INSTANCE);

    /** Returns a service's virtual IP, or an empty string. Does not block. */
    public static final Method<ServiceSpecificRequest, String> VIRTUAL_IP_FOR_SERVICE = new Method<>(
            "Catalog.VirtualIPForService",
            PermissionRules.of(require(SERVICE, READ, ServiceSpecificRequest::serviceName)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Replaces a service's manual virtual IPs. */
    public static final Method<ManualVirtualIpsRequest, ManualVirtualIpsResponse> ASSIGN_MANUAL_VIRTUAL_IPS =
            new Method<>(
                    "Internal.AssignManualServiceVIPs",
                    PermissionRules.of(require(MESH, WRITE)),
                    RateClass.WRITE,
                    MethodMetrics.NONE.withClientCounter("service_virtual_ips"),
                    Routing.write(
                            request -> request.target().datacenter(),
                            request -> request.target().options().token()),
                    ManualVirtualIpsRequestCodec.INSTANCE,
                    ManualVirtualIpsResponseCodec.INSTANCE);

    private SidecarMethods() {}
}

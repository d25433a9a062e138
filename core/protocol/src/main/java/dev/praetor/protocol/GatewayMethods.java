package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Resource.INTENTION;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedCheckServiceNodesCodec;
import dev.praetor.model.catalog.IndexedGatewayServices;
import dev.praetor.model.catalog.IndexedGatewayServicesCodec;
import dev.praetor.model.catalog.IndexedServiceDump;
import dev.praetor.model.catalog.IndexedServiceDumpCodec;
import dev.praetor.model.intention.IndexedIntentions;
import dev.praetor.model.intention.IndexedIntentionsCodec;
import dev.praetor.model.intention.IntentionMatchEntry;
import dev.praetor.model.intention.IntentionQueryRequest;
import dev.praetor.model.intention.IntentionQueryRequestCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestCodec;
import java.util.List;

/** The RPC methods for the services behind ingress and terminating gateways (wire-rpc.md section 5). */
public final class GatewayMethods {

    /** Lists a gateway's services with wildcards expanded, sorted by name and port. */
    public static final Method<ServiceSpecificRequest, IndexedGatewayServices> GATEWAY_SERVICES = new Method<>(
            "Catalog.GatewayServices",
            PermissionRules.of(require(SERVICE, READ, ServiceSpecificRequest::serviceName), filter(SERVICE)),
            RateClass.READ,
            MethodMetrics.NONE.withClientCounter("catalog_gateway_services"),
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedGatewayServicesCodec.INSTANCE);

    /** Lists the instances of the gateways in front of a service. The request's service kind is the gateway kind. */
    public static final Method<ServiceSpecificRequest, IndexedCheckServiceNodes> SERVICE_GATEWAYS = new Method<>(
            "Internal.ServiceGateways",
            PermissionRules.of(
                    require(SERVICE, READ, ServiceSpecificRequest::serviceName), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedCheckServiceNodesCodec.INSTANCE);

    /** Lists the instances of a gateway's services. */
    public static final Method<ServiceSpecificRequest, IndexedServiceDump> GATEWAY_SERVICE_DUMP = new Method<>(
            "Internal.GatewayServiceDump",
            PermissionRules.of(
                    require(SERVICE, READ, ServiceSpecificRequest::serviceName), filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedServiceDumpCodec.INSTANCE);

    /** Lists the intentions that apply to a gateway's services. */
    public static final Method<IntentionQueryRequest, IndexedIntentions> GATEWAY_INTENTIONS = new Method<>(
            "Internal.GatewayIntentions",
            PermissionRules.of(require(SERVICE, READ, GatewayMethods::gatewayName), filter(INTENTION)),
            RateClass.READ,
            Routing.read(),
            IntentionQueryRequestCodec.INSTANCE,
            IndexedIntentionsCodec.INSTANCE);

    private GatewayMethods() {}

    /** Returns the gateway of a {@link #GATEWAY_INTENTIONS} request, or an empty string unless it names exactly one. */
    public static String gatewayName(IntentionQueryRequest request) {
        List<IntentionMatchEntry> entries =
                request.match() == null ? null : request.match().entries();
        return entries != null && entries.size() == 1 ? entries.getFirst().name() : "";
    }
}

package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.EVENT;
import static dev.praetor.model.acl.rule.Resource.KEYRING;
import static dev.praetor.model.acl.rule.Resource.NODE;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.require;
import static dev.praetor.protocol.PermissionRule.requireIf;
import static dev.praetor.protocol.PermissionRule.requireWithPlainError;

import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.CatalogSummaryCodec;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.IndexedNodeDumpCodec;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedNodesWithGatewaysCodec;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceListCodec;
import dev.praetor.model.event.EventFireRequest;
import dev.praetor.model.event.EventFireRequestCodec;
import dev.praetor.model.event.EventFireResponse;
import dev.praetor.model.event.EventFireResponseCodec;
import dev.praetor.model.operator.KeyringRequest;
import dev.praetor.model.operator.KeyringRequestCodec;
import dev.praetor.model.operator.KeyringResponses;
import dev.praetor.model.operator.KeyringResponsesCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceDumpRequestCodec;

/** The {@code Internal.*} RPC methods (wire-rpc.md section 5). */
public final class InternalMethods {

    /** Runs a keyring operation on all members. */
    public static final Method<KeyringRequest, KeyringResponses> KEYRING_OPERATION = new Method<>(
            "Internal.KeyringOperation",
            PermissionRules.of(
                    requireIf(InternalMethods::listsKeys, KEYRING, READ),
                    requireIf(request -> !listsKeys(request), KEYRING, WRITE)),
            RateClass.READ,
            Routing.local(),
            KeyringRequestCodec.INSTANCE,
            KeyringResponsesCodec.INSTANCE);

    /** Lists all nodes with their services and checks. */
    public static final Method<DCSpecificRequest, IndexedNodeDump> NODE_DUMP = new Method<>(
            "Internal.NodeDump",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedNodeDumpCodec.INSTANCE);

    /** Reads a node with its services and checks, if it exists. */
    public static final Method<NodeSpecificRequest, IndexedNodeDump> NODE_INFO = new Method<>(
            "Internal.NodeInfo",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeDumpCodec.INSTANCE);

    /** Lists all service instances with their nodes and checks. */
    public static final Method<ServiceDumpRequest, IndexedNodesWithGateways> SERVICE_DUMP = new Method<>(
            "Internal.ServiceDump",
            PermissionRules.of(filter(NODE), filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceDumpRequestCodec.INSTANCE,
            IndexedNodesWithGatewaysCodec.INSTANCE);

    /** Lists the services exported to a peer. */
    public static final Method<ServiceDumpRequest, IndexedServiceList> EXPORTED_SERVICES_FOR_PEER = new Method<>(
            "Internal.ExportedServicesForPeer",
            PermissionRules.of(filter(SERVICE)),
            RateClass.READ,
            Routing.read(),
            ServiceDumpRequestCodec.INSTANCE,
            IndexedServiceListCodec.INSTANCE);

    /** Returns summary counts for the catalog. */
    public static final Method<DCSpecificRequest, CatalogSummary> CATALOG_OVERVIEW = new Method<>(
            "Internal.CatalogOverview",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            CatalogSummaryCodec.INSTANCE);

    /** Broadcasts a user event to all agents in a datacenter. */
    public static final Method<EventFireRequest, EventFireResponse> EVENT_FIRE = new Method<>(
            "Internal.EventFire",
            PermissionRules.of(requireWithPlainError(EVENT, WRITE, EventFireRequest::name)),
            RateClass.WRITE,
            Routing.local(),
            EventFireRequestCodec.INSTANCE,
            EventFireResponseCodec.INSTANCE);

    private InternalMethods() {}

    private static boolean listsKeys(KeyringRequest request) {
        return request.operation().equals("list");
    }
}

package dev.praetor.server.route;

import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.CatalogSummaryCodec;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedCheckServiceNodesCodec;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedHealthChecksCodec;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.IndexedNodeDumpCodec;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServiceListCodec;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodeServicesCodec;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedNodesCodec;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedNodesWithGatewaysCodec;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceListCodec;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.IndexedServiceNodesCodec;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.catalog.IndexedServicesCodec;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.CoordinateUpdateRequestCodec;
import dev.praetor.model.coordinate.DatacenterMap;
import dev.praetor.model.coordinate.DatacenterMapCodec;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.coordinate.IndexedCoordinatesCodec;
import dev.praetor.model.event.EventFireRequest;
import dev.praetor.model.event.EventFireRequestCodec;
import dev.praetor.model.event.EventFireResponse;
import dev.praetor.model.event.EventFireResponseCodec;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.IndexedDirEntriesCodec;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.kv.IndexedKeyListCodec;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotConfigCodec;
import dev.praetor.model.operator.AutopilotHealthReply;
import dev.praetor.model.operator.AutopilotHealthReplyCodec;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.AutopilotSetConfigRequestCodec;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.operator.AutopilotStateCodec;
import dev.praetor.model.operator.KeyringRequest;
import dev.praetor.model.operator.KeyringRequestCodec;
import dev.praetor.model.operator.KeyringResponses;
import dev.praetor.model.operator.KeyringResponsesCodec;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.model.operator.LeaderTransferRequestCodec;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.OperatorUsageRequestCodec;
import dev.praetor.model.operator.RaftConfigurationResponse;
import dev.praetor.model.operator.RaftConfigurationResponseCodec;
import dev.praetor.model.operator.RaftRemovePeerRequest;
import dev.praetor.model.operator.RaftRemovePeerRequestCodec;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.operator.RaftStatsCodec;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.operator.UsageCodec;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.removal.RemovalDoneRequestCodec;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveReplyCodec;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.removal.RemoveRequestCodec;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.ChecksInStateRequestCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.DatacentersRequestCodec;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.KVSRequest;
import dev.praetor.model.request.KVSRequestCodec;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyListRequestCodec;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.KeyRequestCodec;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.NodeSpecificRequestCodec;
import dev.praetor.model.request.RegisterRequest;
import dev.praetor.model.request.RegisterRequestCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceDumpRequestCodec;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.ServiceSpecificRequestCodec;
import dev.praetor.model.request.SessionRequest;
import dev.praetor.model.request.SessionRequestCodec;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.request.SessionSpecificRequestCodec;
import dev.praetor.model.request.TxnReadRequest;
import dev.praetor.model.request.TxnReadRequestCodec;
import dev.praetor.model.request.TxnRequest;
import dev.praetor.model.request.TxnRequestCodec;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.session.IndexedSessionsCodec;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnReadResponseCodec;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.txn.TxnResponseCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/**
 * The core RPC methods (wire-rpc.md section 5).
 *
 * <p>This class exceeds 500 lines because it is a table with one declaration per method.
 */
public final class Methods {

    /**
     * Writes a key. Returns whether a cas, delete-cas, lock or unlock succeeded; a plain set or delete returns false.
     */
    public static final Method<KVSRequest, Boolean> KVS_APPLY = new Method<>(
            "KVS.Apply", Feature.BASELINE, RateClass.WRITE, Routing.write(), KVSRequestCodec.INSTANCE, Codecs.BOOL);

    /** Reads one key. Returns no entries if it does not exist. */
    public static final Method<KeyRequest, IndexedDirEntries> KVS_GET = new Method<>(
            "KVS.Get",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            KeyRequestCodec.INSTANCE,
            IndexedDirEntriesCodec.INSTANCE);

    /** Lists all entries under a prefix. */
    public static final Method<KeyRequest, IndexedDirEntries> KVS_LIST = new Method<>(
            "KVS.List",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            KeyRequestCodec.INSTANCE,
            IndexedDirEntriesCodec.INSTANCE);

    /** Lists key names, grouped by a separator. */
    public static final Method<KeyListRequest, IndexedKeyList> KVS_LIST_KEYS = new Method<>(
            "KVS.ListKeys",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            KeyListRequestCodec.INSTANCE,
            IndexedKeyListCodec.INSTANCE);

    /** Creates a session and returns its ID, or destroys a session. */
    public static final Method<SessionRequest, String> SESSION_APPLY = new Method<>(
            "Session.Apply",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            SessionRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Reads a session, if it exists. */
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_GET = new Method<>(
            "Session.Get",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Lists all sessions. */
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_LIST = new Method<>(
            "Session.List",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Lists a node's sessions. */
    public static final Method<NodeSpecificRequest, IndexedSessions> SESSION_NODE_SESSIONS = new Method<>(
            "Session.NodeSessions",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Resets a session's TTL. Returns no session if the ID is unknown. */
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_RENEW = new Method<>(
            "Session.Renew",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.change(),
            SessionSpecificRequestCodec.INSTANCE,
            IndexedSessionsCodec.INSTANCE);

    /** Registers a node, a service and checks. */
    public static final Method<RegisterRequest, Nothing> CATALOG_REGISTER = new Method<>(
            "Catalog.Register",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            RegisterRequestCodec.INSTANCE,
            new NothingCodec());

    /** Removes a check, a service or a node. */
    public static final Method<DeregisterRequest, Nothing> CATALOG_DEREGISTER = new Method<>(
            "Catalog.Deregister",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            DeregisterRequestCodec.INSTANCE,
            new NothingCodec());

    /** Permanently removes a service instance or node. A Praetor extension. */
    public static final Method<RemoveRequest, RemoveReply> CATALOG_REMOVE = new Method<>(
            "Catalog.Remove",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            RemoveRequestCodec.INSTANCE,
            RemoveReplyCodec.INSTANCE);

    /** Confirms that an agent has processed a removal. A Praetor extension. */
    public static final Method<RemovalDoneRequest, Nothing> CATALOG_REMOVAL_DONE = new Method<>(
            "Catalog.RemovalDone",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            RemovalDoneRequestCodec.INSTANCE,
            new NothingCodec());

    /** Lists the known datacenters, nearest first. */
    public static final Method<DatacentersRequest, List<String>> CATALOG_LIST_DATACENTERS = new Method<>(
            "Catalog.ListDatacenters",
            Feature.BASELINE,
            RateClass.READ,
            Routing.open(request -> ""),
            DatacentersRequestCodec.INSTANCE,
            Codecs.list(Codecs.STRING));

    /** Lists all nodes. */
    public static final Method<DCSpecificRequest, IndexedNodes> CATALOG_LIST_NODES = new Method<>(
            "Catalog.ListNodes",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedNodesCodec.INSTANCE);

    /** Lists all services with their tags. */
    public static final Method<DCSpecificRequest, IndexedServices> CATALOG_LIST_SERVICES = new Method<>(
            "Catalog.ListServices",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedServicesCodec.INSTANCE);

    /** Lists a service's instances with their nodes. */
    public static final Method<ServiceSpecificRequest, IndexedServiceNodes> CATALOG_SERVICE_NODES = new Method<>(
            "Catalog.ServiceNodes",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedServiceNodesCodec.INSTANCE);

    /** Reads a node with its services, keyed by ID. */
    public static final Method<NodeSpecificRequest, IndexedNodeServices> CATALOG_NODE_SERVICES = new Method<>(
            "Catalog.NodeServices",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeServicesCodec.INSTANCE);

    /** Reads a node with its services as a list. */
    public static final Method<NodeSpecificRequest, IndexedNodeServiceList> CATALOG_NODE_SERVICE_LIST = new Method<>(
            "Catalog.NodeServiceList",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeServiceListCodec.INSTANCE);

    /** Lists a service's instances with their nodes and checks. */
    public static final Method<ServiceSpecificRequest, IndexedCheckServiceNodes> HEALTH_SERVICE_NODES = new Method<>(
            "Health.ServiceNodes",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedCheckServiceNodesCodec.INSTANCE);

    /** Lists a service's checks. */
    public static final Method<ServiceSpecificRequest, IndexedHealthChecks> HEALTH_SERVICE_CHECKS = new Method<>(
            "Health.ServiceChecks",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ServiceSpecificRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Lists the checks of a node and its services. */
    public static final Method<NodeSpecificRequest, IndexedHealthChecks> HEALTH_NODE_CHECKS = new Method<>(
            "Health.NodeChecks",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Lists the checks in a given state. */
    public static final Method<ChecksInStateRequest, IndexedHealthChecks> HEALTH_CHECKS_IN_STATE = new Method<>(
            "Health.ChecksInState",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ChecksInStateRequestCodec.INSTANCE,
            IndexedHealthChecksCodec.INSTANCE);

    /** Runs a transaction that may write. */
    public static final Method<TxnRequest, TxnResponse> TXN_APPLY = new Method<>(
            "Txn.Apply",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            TxnRequestCodec.INSTANCE,
            TxnResponseCodec.INSTANCE);

    /** Runs a read-only transaction. */
    public static final Method<TxnReadRequest, TxnReadResponse> TXN_READ = new Method<>(
            "Txn.Read",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            TxnReadRequestCodec.INSTANCE,
            TxnReadResponseCodec.INSTANCE);

    /** Checks that a server responds. */
    public static final Method<Nothing, Nothing> STATUS_PING = new Method<>(
            "Status.Ping",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.open(request -> ""),
            new NothingCodec(),
            new NothingCodec());

    /** Returns the leader's address, or an empty string if there is no leader. */
    public static final Method<DCSpecificRequest, String> STATUS_LEADER = new Method<>(
            "Status.Leader",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.open(DCSpecificRequest::datacenter),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.STRING);

    /** Returns the addresses of the Raft peers. */
    public static final Method<DCSpecificRequest, List<String>> STATUS_PEERS = new Method<>(
            "Status.Peers",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.open(DCSpecificRequest::datacenter),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(Codecs.STRING));

    /** Returns the Raft stats of the receiving server. */
    public static final Method<Nothing, RaftStats> STATUS_RAFT_STATS = new Method<>(
            "Status.RaftStats",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.open(request -> ""),
            new NothingCodec(),
            RaftStatsCodec.INSTANCE);

    /** Returns the Raft configuration. */
    public static final Method<DCSpecificRequest, RaftConfigurationResponse> OPERATOR_RAFT_GET_CONFIGURATION =
            new Method<>(
                    "Operator.RaftGetConfiguration",
                    Feature.BASELINE,
                    RateClass.EXEMPT,
                    Routing.read(),
                    DCSpecificRequestCodec.INSTANCE,
                    RaftConfigurationResponseCodec.INSTANCE);

    /** Removes a Raft peer by address. */
    public static final Method<RaftRemovePeerRequest, Nothing> OPERATOR_RAFT_REMOVE_PEER_BY_ADDRESS = new Method<>(
            "Operator.RaftRemovePeerByAddress",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.write(),
            RaftRemovePeerRequestCodec.INSTANCE,
            new NothingCodec());

    /** Removes a Raft peer by ID. */
    public static final Method<RaftRemovePeerRequest, Nothing> OPERATOR_RAFT_REMOVE_PEER_BY_ID = new Method<>(
            "Operator.RaftRemovePeerByID",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.write(),
            RaftRemovePeerRequestCodec.INSTANCE,
            new NothingCodec());

    /** Transfers leadership to another server. A Praetor extension; Consul uses gRPC for this. */
    public static final Method<LeaderTransferRequest, Boolean> OPERATOR_TRANSFER_LEADER = new Method<>(
            "Operator.TransferLeader",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.write(),
            LeaderTransferRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the autopilot configuration. */
    public static final Method<DCSpecificRequest, AutopilotConfig> OPERATOR_AUTOPILOT_GET_CONFIGURATION = new Method<>(
            "Operator.AutopilotGetConfiguration",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotConfigCodec.INSTANCE);

    /** Replaces the autopilot configuration. Returns false unless check-and-set is used. */
    public static final Method<AutopilotSetConfigRequest, Boolean> OPERATOR_AUTOPILOT_SET_CONFIGURATION = new Method<>(
            "Operator.AutopilotSetConfiguration",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.write(),
            AutopilotSetConfigRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the leader's view of server health. */
    public static final Method<DCSpecificRequest, AutopilotHealthReply> OPERATOR_SERVER_HEALTH = new Method<>(
            "Operator.ServerHealth",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotHealthReplyCodec.INSTANCE);

    /** Returns the leader's full autopilot state. */
    public static final Method<DCSpecificRequest, AutopilotState> OPERATOR_AUTOPILOT_STATE = new Method<>(
            "Operator.AutopilotState",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            AutopilotStateCodec.INSTANCE);

    /** Returns catalog usage counts. */
    public static final Method<OperatorUsageRequest, Usage> OPERATOR_USAGE = new Method<>(
            "Operator.Usage",
            Feature.BASELINE,
            RateClass.EXEMPT,
            Routing.local(),
            OperatorUsageRequestCodec.INSTANCE,
            UsageCodec.INSTANCE);

    /** Runs a keyring operation on all members. */
    public static final Method<KeyringRequest, KeyringResponses> INTERNAL_KEYRING_OPERATION = new Method<>(
            "Internal.KeyringOperation",
            Feature.BASELINE,
            RateClass.READ,
            Routing.local(),
            KeyringRequestCodec.INSTANCE,
            KeyringResponsesCodec.INSTANCE);

    /** Updates a node's network coordinate. */
    public static final Method<CoordinateUpdateRequest, Nothing> COORDINATE_UPDATE = new Method<>(
            "Coordinate.Update",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.write(),
            CoordinateUpdateRequestCodec.INSTANCE,
            new NothingCodec());

    /** Lists the coordinates of the servers in all datacenters. */
    public static final Method<Nothing, List<DatacenterMap>> COORDINATE_LIST_DATACENTERS = new Method<>(
            "Coordinate.ListDatacenters",
            Feature.BASELINE,
            RateClass.READ,
            Routing.open(request -> ""),
            new NothingCodec(),
            Codecs.list(DatacenterMapCodec.INSTANCE));

    /** Lists the coordinates of all nodes. */
    public static final Method<DCSpecificRequest, IndexedCoordinates> COORDINATE_LIST_NODES = new Method<>(
            "Coordinate.ListNodes",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedCoordinatesCodec.INSTANCE);

    /** Returns a node's coordinates. */
    public static final Method<NodeSpecificRequest, IndexedCoordinates> COORDINATE_NODE = new Method<>(
            "Coordinate.Node",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedCoordinatesCodec.INSTANCE);

    /** Lists all nodes with their services and checks. */
    public static final Method<DCSpecificRequest, IndexedNodeDump> INTERNAL_NODE_DUMP = new Method<>(
            "Internal.NodeDump",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            IndexedNodeDumpCodec.INSTANCE);

    /** Reads a node with its services and checks, if it exists. */
    public static final Method<NodeSpecificRequest, IndexedNodeDump> INTERNAL_NODE_INFO = new Method<>(
            "Internal.NodeInfo",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            NodeSpecificRequestCodec.INSTANCE,
            IndexedNodeDumpCodec.INSTANCE);

    /** Lists all service instances with their nodes and checks. */
    public static final Method<ServiceDumpRequest, IndexedNodesWithGateways> INTERNAL_SERVICE_DUMP = new Method<>(
            "Internal.ServiceDump",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            ServiceDumpRequestCodec.INSTANCE,
            IndexedNodesWithGatewaysCodec.INSTANCE);

    /** Lists the services exported to a peer. */
    public static final Method<ServiceDumpRequest, IndexedServiceList> INTERNAL_EXPORTED_SERVICES_FOR_PEER =
            new Method<>(
                    "Internal.ExportedServicesForPeer",
                    Feature.BASELINE,
                    RateClass.READ,
                    Routing.read(),
                    ServiceDumpRequestCodec.INSTANCE,
                    IndexedServiceListCodec.INSTANCE);

    /** Returns summary counts for the catalog. */
    public static final Method<DCSpecificRequest, CatalogSummary> INTERNAL_CATALOG_OVERVIEW = new Method<>(
            "Internal.CatalogOverview",
            Feature.BASELINE,
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            CatalogSummaryCodec.INSTANCE);

    /** Broadcasts a user event to all agents in a datacenter. */
    public static final Method<EventFireRequest, EventFireResponse> INTERNAL_EVENT_FIRE = new Method<>(
            "Internal.EventFire",
            Feature.BASELINE,
            RateClass.WRITE,
            Routing.local(),
            EventFireRequestCodec.INSTANCE,
            EventFireResponseCodec.INSTANCE);

    static final List<Method<?, ?>> ALL = List.of(
            KVS_APPLY,
            KVS_GET,
            KVS_LIST,
            KVS_LIST_KEYS,
            SESSION_APPLY,
            SESSION_GET,
            SESSION_LIST,
            SESSION_NODE_SESSIONS,
            SESSION_RENEW,
            CATALOG_REGISTER,
            CATALOG_DEREGISTER,
            CATALOG_REMOVE,
            CATALOG_REMOVAL_DONE,
            CATALOG_LIST_DATACENTERS,
            CATALOG_LIST_NODES,
            CATALOG_LIST_SERVICES,
            CATALOG_SERVICE_NODES,
            CATALOG_NODE_SERVICES,
            CATALOG_NODE_SERVICE_LIST,
            HEALTH_SERVICE_NODES,
            HEALTH_SERVICE_CHECKS,
            HEALTH_NODE_CHECKS,
            HEALTH_CHECKS_IN_STATE,
            TXN_APPLY,
            TXN_READ,
            STATUS_PING,
            STATUS_LEADER,
            STATUS_PEERS,
            STATUS_RAFT_STATS,
            OPERATOR_RAFT_GET_CONFIGURATION,
            OPERATOR_RAFT_REMOVE_PEER_BY_ADDRESS,
            OPERATOR_RAFT_REMOVE_PEER_BY_ID,
            OPERATOR_TRANSFER_LEADER,
            OPERATOR_AUTOPILOT_GET_CONFIGURATION,
            OPERATOR_AUTOPILOT_SET_CONFIGURATION,
            OPERATOR_SERVER_HEALTH,
            OPERATOR_AUTOPILOT_STATE,
            OPERATOR_USAGE,
            INTERNAL_KEYRING_OPERATION,
            COORDINATE_UPDATE,
            COORDINATE_LIST_DATACENTERS,
            COORDINATE_LIST_NODES,
            COORDINATE_NODE,
            INTERNAL_NODE_DUMP,
            INTERNAL_NODE_INFO,
            INTERNAL_SERVICE_DUMP,
            INTERNAL_EXPORTED_SERVICES_FOR_PEER,
            INTERNAL_CATALOG_OVERVIEW,
            INTERNAL_EVENT_FIRE);

    private Methods() {}
}

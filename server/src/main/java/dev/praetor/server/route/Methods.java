package dev.praetor.server.route;

import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.catalog.IndexedCheckServiceNodes;
import dev.praetor.model.catalog.IndexedHealthChecks;
import dev.praetor.model.catalog.IndexedNodeDump;
import dev.praetor.model.catalog.IndexedNodeServiceList;
import dev.praetor.model.catalog.IndexedNodeServices;
import dev.praetor.model.catalog.IndexedNodes;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.catalog.IndexedServiceList;
import dev.praetor.model.catalog.IndexedServiceNodes;
import dev.praetor.model.catalog.IndexedServices;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.coordinate.DatacenterMap;
import dev.praetor.model.coordinate.IndexedCoordinates;
import dev.praetor.model.event.EventFireRequest;
import dev.praetor.model.event.EventFireResponse;
import dev.praetor.model.kv.IndexedDirEntries;
import dev.praetor.model.kv.IndexedKeyList;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotHealthReply;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.operator.KeyringRequest;
import dev.praetor.model.operator.KeyringResponses;
import dev.praetor.model.operator.LeaderTransferRequest;
import dev.praetor.model.operator.OperatorUsageRequest;
import dev.praetor.model.operator.RaftConfigurationResponse;
import dev.praetor.model.operator.RaftRemovePeerRequest;
import dev.praetor.model.operator.RaftStats;
import dev.praetor.model.operator.Usage;
import dev.praetor.model.removal.RemovalDoneRequest;
import dev.praetor.model.removal.RemoveReply;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DatacentersRequest;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.KVSRequest;
import dev.praetor.model.request.KeyListRequest;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.NodeSpecificRequest;
import dev.praetor.model.request.RegisterRequest;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.model.request.SessionRequest;
import dev.praetor.model.request.SessionSpecificRequest;
import dev.praetor.model.request.TxnReadRequest;
import dev.praetor.model.request.TxnRequest;
import dev.praetor.model.session.IndexedSessions;
import dev.praetor.model.txn.TxnReadResponse;
import dev.praetor.model.txn.TxnResponse;
import java.util.List;

/** Aliases of the methods in {@link KvMethods} and its siblings. Do not add to them. */
public final class Methods {

    public static final Method<KVSRequest, Boolean> KVS_APPLY = KvMethods.APPLY;
    public static final Method<KeyRequest, IndexedDirEntries> KVS_GET = KvMethods.GET;
    public static final Method<KeyRequest, IndexedDirEntries> KVS_LIST = KvMethods.LIST;
    public static final Method<KeyListRequest, IndexedKeyList> KVS_LIST_KEYS = KvMethods.LIST_KEYS;
    public static final Method<SessionRequest, String> SESSION_APPLY = SessionMethods.APPLY;
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_GET = SessionMethods.GET;
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_LIST = SessionMethods.LIST;
    public static final Method<NodeSpecificRequest, IndexedSessions> SESSION_NODE_SESSIONS =
            SessionMethods.NODE_SESSIONS;
    public static final Method<SessionSpecificRequest, IndexedSessions> SESSION_RENEW = SessionMethods.RENEW;
    public static final Method<RegisterRequest, Nothing> CATALOG_REGISTER = CatalogMethods.REGISTER;
    public static final Method<DeregisterRequest, Nothing> CATALOG_DEREGISTER = CatalogMethods.DEREGISTER;
    public static final Method<RemoveRequest, RemoveReply> CATALOG_REMOVE = CatalogMethods.REMOVE;
    public static final Method<RemovalDoneRequest, Nothing> CATALOG_REMOVAL_DONE = CatalogMethods.REMOVAL_DONE;
    public static final Method<DatacentersRequest, List<String>> CATALOG_LIST_DATACENTERS =
            CatalogMethods.LIST_DATACENTERS;
    public static final Method<DCSpecificRequest, IndexedNodes> CATALOG_LIST_NODES = CatalogMethods.LIST_NODES;
    public static final Method<DCSpecificRequest, IndexedServices> CATALOG_LIST_SERVICES = CatalogMethods.LIST_SERVICES;
    public static final Method<ServiceSpecificRequest, IndexedServiceNodes> CATALOG_SERVICE_NODES =
            CatalogMethods.SERVICE_NODES;
    public static final Method<NodeSpecificRequest, IndexedNodeServices> CATALOG_NODE_SERVICES =
            CatalogMethods.NODE_SERVICES;
    public static final Method<NodeSpecificRequest, IndexedNodeServiceList> CATALOG_NODE_SERVICE_LIST =
            CatalogMethods.NODE_SERVICE_LIST;
    public static final Method<ServiceSpecificRequest, IndexedCheckServiceNodes> HEALTH_SERVICE_NODES =
            HealthMethods.SERVICE_NODES;
    public static final Method<ServiceSpecificRequest, IndexedHealthChecks> HEALTH_SERVICE_CHECKS =
            HealthMethods.SERVICE_CHECKS;
    public static final Method<NodeSpecificRequest, IndexedHealthChecks> HEALTH_NODE_CHECKS = HealthMethods.NODE_CHECKS;
    public static final Method<ChecksInStateRequest, IndexedHealthChecks> HEALTH_CHECKS_IN_STATE =
            HealthMethods.CHECKS_IN_STATE;
    public static final Method<TxnRequest, TxnResponse> TXN_APPLY = TxnMethods.APPLY;
    public static final Method<TxnReadRequest, TxnReadResponse> TXN_READ = TxnMethods.READ;
    public static final Method<Nothing, Nothing> STATUS_PING = StatusMethods.PING;
    public static final Method<DCSpecificRequest, String> STATUS_LEADER = StatusMethods.LEADER;
    public static final Method<DCSpecificRequest, List<String>> STATUS_PEERS = StatusMethods.PEERS;
    public static final Method<Nothing, RaftStats> STATUS_RAFT_STATS = StatusMethods.RAFT_STATS;
    public static final Method<DCSpecificRequest, RaftConfigurationResponse> OPERATOR_RAFT_GET_CONFIGURATION =
            OperatorMethods.RAFT_GET_CONFIGURATION;
    public static final Method<RaftRemovePeerRequest, Nothing> OPERATOR_RAFT_REMOVE_PEER_BY_ADDRESS =
            OperatorMethods.RAFT_REMOVE_PEER_BY_ADDRESS;
    public static final Method<RaftRemovePeerRequest, Nothing> OPERATOR_RAFT_REMOVE_PEER_BY_ID =
            OperatorMethods.RAFT_REMOVE_PEER_BY_ID;
    public static final Method<LeaderTransferRequest, Boolean> OPERATOR_TRANSFER_LEADER =
            OperatorMethods.TRANSFER_LEADER;
    public static final Method<DCSpecificRequest, AutopilotConfig> OPERATOR_AUTOPILOT_GET_CONFIGURATION =
            OperatorMethods.AUTOPILOT_GET_CONFIGURATION;
    public static final Method<AutopilotSetConfigRequest, Boolean> OPERATOR_AUTOPILOT_SET_CONFIGURATION =
            OperatorMethods.AUTOPILOT_SET_CONFIGURATION;
    public static final Method<DCSpecificRequest, AutopilotHealthReply> OPERATOR_SERVER_HEALTH =
            OperatorMethods.SERVER_HEALTH;
    public static final Method<DCSpecificRequest, AutopilotState> OPERATOR_AUTOPILOT_STATE =
            OperatorMethods.AUTOPILOT_STATE;
    public static final Method<OperatorUsageRequest, Usage> OPERATOR_USAGE = OperatorMethods.USAGE;
    public static final Method<KeyringRequest, KeyringResponses> INTERNAL_KEYRING_OPERATION =
            InternalMethods.KEYRING_OPERATION;
    public static final Method<CoordinateUpdateRequest, Nothing> COORDINATE_UPDATE = CoordinateMethods.UPDATE;
    public static final Method<Nothing, List<DatacenterMap>> COORDINATE_LIST_DATACENTERS =
            CoordinateMethods.LIST_DATACENTERS;
    public static final Method<DCSpecificRequest, IndexedCoordinates> COORDINATE_LIST_NODES =
            CoordinateMethods.LIST_NODES;
    public static final Method<NodeSpecificRequest, IndexedCoordinates> COORDINATE_NODE = CoordinateMethods.NODE;
    public static final Method<DCSpecificRequest, IndexedNodeDump> INTERNAL_NODE_DUMP = InternalMethods.NODE_DUMP;
    public static final Method<NodeSpecificRequest, IndexedNodeDump> INTERNAL_NODE_INFO = InternalMethods.NODE_INFO;
    public static final Method<ServiceDumpRequest, IndexedNodesWithGateways> INTERNAL_SERVICE_DUMP =
            InternalMethods.SERVICE_DUMP;
    public static final Method<ServiceDumpRequest, IndexedServiceList> INTERNAL_EXPORTED_SERVICES_FOR_PEER =
            InternalMethods.EXPORTED_SERVICES_FOR_PEER;
    public static final Method<DCSpecificRequest, CatalogSummary> INTERNAL_CATALOG_OVERVIEW =
            InternalMethods.CATALOG_OVERVIEW;
    public static final Method<EventFireRequest, EventFireResponse> INTERNAL_EVENT_FIRE = InternalMethods.EVENT_FIRE;

    private Methods() {}
}

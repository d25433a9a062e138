package dev.praetor.server.fuzz;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLAuthMethodDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodSetRequest;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleSetRequest;
import dev.praetor.model.acl.ACLInitialTokenBootstrapRequest;
import dev.praetor.model.acl.ACLLink;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLPolicyDeleteRequest;
import dev.praetor.model.acl.ACLPolicySetRequest;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLRoleDeleteRequest;
import dev.praetor.model.acl.ACLRoleSetRequest;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBootstrapRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.acl.ACLTokenDeleteRequest;
import dev.praetor.model.acl.ACLTokenSetRequest;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.agentless.ClusterRegistration;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.agentless.PruneDefinitions;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateSync;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.CandidateUpdate;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.ConnectProxyConfigBuilder;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConsulProviderState;
import dev.praetor.model.connect.CALeafRequest;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.CARootBuilder;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.model.coordinate.CoordinateUpdateRequest;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionBuilder;
import dev.praetor.model.intention.IntentionRequest;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.ExpireKeys;
import dev.praetor.model.kv.ExpiringKeyRequest;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.model.kv.SyncChanges;
import dev.praetor.model.kv.SyncEntry;
import dev.praetor.model.kv.SyncRequest;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import dev.praetor.model.removal.RemoveRequest;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.DeregisterRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.Session;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnNodeOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnServiceOp;
import dev.praetor.model.txn.TxnSessionOp;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.protocol.AclMethods;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.BackupMethods;
import dev.praetor.protocol.CandidateMethods;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.ConfigMethods;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.ConnectCaMethods;
import dev.praetor.protocol.CoordinateMethods;
import dev.praetor.protocol.FederationMethods;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.IntentionMethods;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.QueryMethods;
import dev.praetor.protocol.SessionMethods;
import dev.praetor.protocol.TxnMethods;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.CommandType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Generates plausible input for every command type, over few names so that commands interact. The same seed gives the
 * same input.
 */
final class Generators {

    static final String ROOT = "aaaaaaaa-0000-4000-8000-00000000000f";

    private static final WriteRequest TOKEN = new WriteRequest(ROOT);
    private static final RaftIndex NO_INDEX = new RaftIndex(0, 0);
    private static final String PUBLIC_KEY = """
        -----BEGIN PUBLIC KEY-----
        MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE3lBFLVkl4TjNnZlwKKgZgVjn78c4
        hVLhPUkdeFrcq0m6kH4tpAXpSb1gbFFFdkTM/xGuQZ/v+2pfS9FVGBcc0w==
        -----END PUBLIC KEY-----
        """;
    private static final List<String> ENTRIES = List.of(
            "{'Kind':'proxy-defaults','Name':'global','Config':{'protocol':'http','n':[1,2.5]}}",
            "{'Kind':'service-defaults','Name':'$A','Protocol':'http','UpstreamConfig':{'Overrides':[{'Name':'$B'}]}}",
            "{'Kind':'service-resolver','Name':'$A','Redirect':{'Service':'$B'}}",
            "{'Kind':'service-resolver','Name':'$A','Subsets':{'v1':{'Filter':'Service.Meta.v =="
                    + " 1'}},'Failover':{'*':{'Service':'$B'}}}",
            "{'Kind':'service-splitter','Name':'$A','Splits':[{'Weight':90},{'Weight':10,'Service':'$B'}]}",
            "{'Kind':'service-router','Name':'$A','Routes':[{'Match':{'HTTP':{'PathPrefix':'/'}},'Destination':{'Service':'$B'}}]}",
            "{'Kind':'service-intentions','Name':'$A','Sources':[{'Name':'$B','Action':'allow'}]}",
            "{'Kind':'ingress-gateway','Name':'$A','Listeners':[{'Port':80,'Protocol':'http','Services':[{'Name':'$B'}]}]}",
            "{'Kind':'terminating-gateway','Name':'$A','Services':[{'Name':'$B'}]}");

    private final Random random;

    /** An RPC request that goes through validation. */
    record Call<Q extends Record>(Method<Q, ?> method, Q request) {}

    /**
     * Two ways to produce a command of one type.
     *
     * @param command enters the log without validation, as from replication or an older leader
     * @param call null for commands that no RPC method proposes
     */
    record Input(Record command, @Nullable Call<?> call) {}

    Generators(Random random) {
        this.random = random;
    }

    static String id(int number) {
        return "aaaaaaaa-0000-4000-8000-00000000000" + number;
    }

    Input next(CommandType type) {
        return switch (type.name()) {
            case "REGISTER" -> commandAndCall(CatalogMethods.REGISTER, register());
            case "DEREGISTER" ->
                commandAndCall(
                        CatalogMethods.DEREGISTER,
                        new DeregisterRequest("dc1", node(), any("", name()), any("", "c"), "", TOKEN));
            case "KVS" -> commandAndCall(KvMethods.APPLY, new KVSRequest("dc1", keyVerb(), entry(), TOKEN));
            case "SET_EXPIRING_KEY" ->
                input(
                        new SetExpiringKey(entry(), random.nextBoolean(), random.nextLong()),
                        KvMethods.SET_EXPIRING,
                        new ExpiringKeyRequest(
                                "dc1", entry(), random.nextBoolean(), Duration.ofSeconds(random.nextInt(5)), TOKEN));
            case "AGENTLESS_REGISTER" -> commandAndCall(AgentlessMethods.REGISTER, clusterRegistration());
            case "REPORT_CONFIG" ->
                commandAndCall(
                        ConfigReportMethods.APPLY,
                        new ReportWrite(
                                "dc1",
                                new ConfigReport(
                                        node(),
                                        name(),
                                        any("", "a/"),
                                        1 + random.nextInt(9),
                                        any("applied", "rejected"),
                                        name(),
                                        any("", Candidate.NONE, Candidate.NONE, candidateId())),
                                random.nextInt(4) == 0,
                                TOKEN));
            case "START_CANDIDATE" -> candidate();
            case "UPDATE_CANDIDATE" ->
                input(
                        new CandidateTransition(
                                candidateId(),
                                Bytes.EMPTY,
                                any(Candidate.ACTIVE, Candidate.CANCELED, Candidate.EXPIRED),
                                random.nextInt(2)),
                        CandidateMethods.UPDATE,
                        new CandidateUpdate("dc1", candidateId(), random.nextBoolean(), "rejected", TOKEN));
            case "AGENTLESS_PRUNE" -> new Input(new PruneDefinitions(List.of("c", "orphan")), null);
            case "EXPIRE_KEYS" ->
                new Input(new ExpireKeys(List.of(entry().key(), entry().key()), random.nextLong()), null);
            case "SESSION" -> input(session(id()), SessionMethods.APPLY, session(any("", id())));
            case "TOMBSTONE" -> new Input(new TombstoneRequest("dc1", "reap", random.nextInt(500), TOKEN), null);
            case "COORDINATES" ->
                input(
                        new CoordinateBatch(List.of(new Coordinate(node(), "", "", coordinate()))),
                        CoordinateMethods.UPDATE,
                        new CoordinateUpdateRequest("dc1", node(), "", coordinate(), TOKEN));
            case "PREPARED_QUERY" -> input(query(id()), QueryMethods.APPLY, query(any("", id())));
            case "TXN" ->
                commandAndCall(
                        TxnMethods.APPLY, new TxnRequest("dc1", List.of(operation(), operation(), operation()), TOKEN));
            case "AUTOPILOT" ->
                commandAndCall(
                        OperatorMethods.AUTOPILOT_SET_CONFIGURATION,
                        new AutopilotSetConfigRequest("dc1", AutopilotConfig.DEFAULT, random.nextBoolean(), TOKEN));
            case "ACL_BOOTSTRAP" ->
                input(
                        new ACLTokenBootstrapRequest(token(), random.nextInt(20)),
                        AclMethods.BOOTSTRAP,
                        new ACLInitialTokenBootstrapRequest(id(), "dc1", TestServer.DEFAULT));
            case "ACL_TOKEN_SET" ->
                input(
                        new ACLTokenBatchSetRequest(
                                List.of(token(), token()), false, random.nextBoolean(), false, random.nextBoolean()),
                        AclMethods.TOKEN_SET,
                        new ACLTokenSetRequest(token(), random.nextBoolean(), "dc1", TOKEN));
            case "ACL_TOKEN_DELETE" ->
                input(
                        new ACLTokenBatchDeleteRequest(List.of(id())),
                        AclMethods.TOKEN_DELETE,
                        new ACLTokenDeleteRequest(id(), "dc1", TOKEN));
            case "ACL_POLICY_SET" ->
                input(
                        new ACLPolicyBatchSetRequest(List.of(policy(id()), policy(id()))),
                        AclMethods.POLICY_SET,
                        new ACLPolicySetRequest(policy(any("", id())), "dc1", TOKEN));
            case "ACL_POLICY_DELETE" ->
                input(
                        new ACLPolicyBatchDeleteRequest(List.of(id())),
                        AclMethods.POLICY_DELETE,
                        new ACLPolicyDeleteRequest(id(), "dc1", TOKEN));
            case "ACL_ROLE_SET" ->
                input(
                        new ACLRoleBatchSetRequest(List.of(role(id()), role(id())), random.nextBoolean()),
                        AclMethods.ROLE_SET,
                        new ACLRoleSetRequest(role(any("", id())), "dc1", TOKEN));
            case "ACL_ROLE_DELETE" ->
                input(
                        new ACLRoleBatchDeleteRequest(List.of(id())),
                        AclMethods.ROLE_DELETE,
                        new ACLRoleDeleteRequest(id(), "dc1", TOKEN));
            case "ACL_BINDING_RULE_SET" ->
                input(
                        new ACLBindingRuleBatchSetRequest(List.of(rule(id()), rule(id()))),
                        AclMethods.BINDING_RULE_SET,
                        new ACLBindingRuleSetRequest(rule(any("", id())), "dc1", TOKEN));
            case "ACL_BINDING_RULE_DELETE" ->
                input(
                        new ACLBindingRuleBatchDeleteRequest(List.of(id())),
                        AclMethods.BINDING_RULE_DELETE,
                        new ACLBindingRuleDeleteRequest(id(), "dc1", TOKEN));
            case "ACL_AUTH_METHOD_SET" ->
                input(
                        new ACLAuthMethodBatchSetRequest(List.of(authMethod(), authMethod())),
                        AclMethods.AUTH_METHOD_SET,
                        new ACLAuthMethodSetRequest(authMethod(), "dc1", TOKEN));
            case "ACL_AUTH_METHOD_DELETE" ->
                input(
                        new ACLAuthMethodBatchDeleteRequest(List.of(name())),
                        AclMethods.AUTH_METHOD_DELETE,
                        new ACLAuthMethodDeleteRequest(name(), "dc1", TOKEN));
            case "CONNECT_CA" -> caChange();
            case "CONNECT_CA_LEAF" -> new Input(CALeafRequest.INCREMENT_INDEX, null);
            case "PEERING_WRITE",
                    "PEERING_DELETE",
                    "PEERING_TERMINATE",
                    "PEERING_TRUST_BUNDLE_WRITE",
                    "PEERING_SECRETS_WRITE",
                    "PEERING_SYNC" -> new Input(PeeringInputs.of(type.name(), random), null);
            case "CA_ROTATION" -> new Input(JoinInputs.rotation(random), null);
            case "JOIN_TOKEN" -> new Input(JoinInputs.token(random), null);
            case "ENROLLMENT" -> new Input(JoinInputs.enrollment(random), null);
            case "FEDERATION_STATE" -> commandAndCall(FederationMethods.APPLY, federationState());
            case "CONFIG_ENTRY" -> config();
            case "ERASE_HISTORY" ->
                commandAndCall(
                        HistoryMethods.ERASE,
                        new EraseRequest("dc1", new NameFilter(Bytes.of(name()), random.nextBoolean()), TOKEN));
            case "ERASE_OBJECT_HISTORY" ->
                commandAndCall(
                        HistoryMethods.ERASE_OBJECTS,
                        new EraseRequest(
                                "dc1",
                                List.of("config", "node", "service", "check", "token", "other")
                                        .get(random.nextInt(6)),
                                new NameFilter(Bytes.of(name()), random.nextBoolean()),
                                TOKEN));
            case "CONFIG_BATCH" ->
                commandAndCall(
                        ConfigMethods.APPLY_BATCH,
                        ConfigBatchRequest.command(List.of(
                                ConfigBatchRequest.upsert(configEntry()), ConfigBatchRequest.upsert(configEntry()))));
            case "SYSTEM_METADATA" ->
                input(
                        new SystemMetadataRequest(
                                "dc1",
                                any("upsert", "delete"),
                                new SystemMetadataEntry(name(), name(), NO_INDEX),
                                TOKEN),
                        CatalogMethods.REMOVE,
                        new RemoveRequest("dc1", node(), name(), true, TOKEN));
            case "CHECKPOINT" -> new Input(new Checkpoint(name(), name()), null);
            case "MIGRATION" ->
                new Input(new MigrationUpdate(MigrationRecord.INITIAL, random.nextInt(3), random.nextBoolean()), null);
            case "REPLAY" -> new Input(ReplayRequest.start(random.nextInt(3), new ReplayPosition(1, 121)), null);
            case "REPORT_BACKUPS" ->
                commandAndCall(
                        BackupMethods.REPORT,
                        new BackupReportRequest(
                                "dc1",
                                new BackupReport(
                                        name(),
                                        Duration.ofHours(1),
                                        List.of(new BackupStatus(name(), Instant.EPOCH, ""))),
                                TOKEN));
            case "SHARE_BACKUP_SCHEDULE" -> new Input(new SharedSchedule(id(), any("", "{}")), null);
            case "UPDATE_SETTINGS" -> {
                Map<String, String> values = Map.of(any("history.exclude_prefixes", "other"), any("[]", "[1]", "{"));
                StoredSettings settings = new StoredSettings(values, List.of(new SettingsFile(id(), values)));
                yield new Input(new SettingsUpdate(settings, any("", "{"), StoredSettings.NONE, ""), null);
            }
            case "UPDATE_HEARTBEAT_AGENTS" -> {
                AgentDetails agent = new AgentDetails(name(), id(), "10.0.0.1", "", "", "", Duration.ZERO);
                HeartbeatAgent row = new HeartbeatAgent(agent, random.nextInt(5), 0, random.nextInt(2));
                yield new Input(new HeartbeatAgentsUpdate(List.of(row)), null);
            }
            case "ENABLE_VIRTUAL_IPS" -> new Input(new EnableVirtualIpsRequest(random.nextInt(4)), null);
            case "UPDATE_VIRTUAL_IP" ->
                new Input(
                        new ServiceVirtualIp(
                                new PeeredServiceName(new ServiceName(name()), ""),
                                Bytes.EMPTY,
                                List.of(any("10.0.0.1", "10.0.0.2")),
                                NO_INDEX),
                        null);
            case "RESTORE" ->
                new Input(
                        new RestoreRequest(
                                id(),
                                any(RestoreRequest.BEGIN, RestoreRequest.PART, RestoreRequest.ABORT),
                                random.nextInt(2),
                                Bytes.of(name())),
                        null);
            default -> throw new AssertionError("no generator for " + type);
        };
    }

    private static <Q extends Record> Input commandAndCall(Method<Q, ?> method, Q request) {
        return input(request, method, request);
    }

    private static <Q extends Record> Input input(Record command, Method<Q, ?> method, Q request) {
        return new Input(command, new Call<>(method, request));
    }

    private String any(String... values) {
        return values[random.nextInt(values.length)];
    }

    private String id() {
        return id(1 + random.nextInt(3));
    }

    private String node() {
        return any("n1", "n1", "N1", "n2");
    }

    private String name() {
        return any("web", "db", "api");
    }

    private String keyVerb() {
        return any("set", "set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree");
    }

    private DirEntry entry() {
        return new DirEntry(0, Bytes.of(any("a", "a/b", "c")), 0, Bytes.of(name()), any("", id()), NO_INDEX);
    }

    private NodeService service() {
        String name = name();
        NodeServiceBuilder service =
                new NodeServiceBuilder().id(name).service(name).port(80).tags(List.of("v1"));
        if (random.nextInt(3) == 0) {
            service.kind("connect-proxy")
                    .proxy(new ConnectProxyConfigBuilder()
                            .destinationServiceName(name())
                            .config(Map.of("a", "b"))
                            .build());
        }
        if (random.nextInt(8) == 0) {
            service.kind("mesh-gateway")
                    .proxy(new ConnectProxyConfigBuilder()
                            .config(Map.of("a", "b"))
                            .build());
        }
        return service.build();
    }

    private HealthCheck check(String node) {
        return new HealthCheckBuilder()
                .node(node)
                .checkId(any("c", "d"))
                .name("check")
                .status(any("passing", "passing", "critical"))
                .serviceId(any("", "", name()))
                .build();
    }

    private RegisterRequest register() {
        String node = node();
        return new RegisterRequestBuilder()
                .datacenter("dc1")
                .id(any("", "", id()))
                .node(node)
                .address("127.0.0.2")
                .service(service())
                .checks(List.of(check(node)))
                .writeRequest(TOKEN)
                .build();
    }

    private ClusterRegistration clusterRegistration() {
        NodeService service =
                new NodeServiceBuilder().id(name()).service(name()).build();
        HealthCheck check = HealthCheckBuilder.from(check(Agentless.NODE))
                .serviceId(service.id())
                .build();
        return new ClusterRegistration(
                "dc1",
                service.id(),
                service,
                List.of(new OwnedCheck(check, any("{\"TTL\":\"1h\"}", "{"))),
                random.nextBoolean(),
                TOKEN);
    }

    private SessionRequest session(String id) {
        Session session = new SessionBuilder()
                .id(id)
                .node(node())
                .ttl("10s")
                .behavior(any("release", "delete"))
                .nodeChecks(random.nextBoolean() ? List.of() : List.of("c"))
                .build();
        return new SessionRequest("dc1", any("create", "create", "destroy"), session, TOKEN);
    }

    private Coord coordinate() {
        return new Coord(Collections.nCopies(8, 0.1), 1.5, 0, 1e-5);
    }

    private PreparedQueryRequest query(String id) {
        PreparedQuery query = new PreparedQueryBuilder()
                .id(id)
                .name(name())
                .session(any("", "", id()))
                .template(new QueryTemplateOptions(any("", QueryTemplateOptions.NAME_PREFIX_MATCH), "^(.*)$", false))
                .service(new ServiceQueryBuilder()
                        .service("${match(1)}")
                        .tags(List.of("${name.suffix}"))
                        .build())
                .build();
        return new PreparedQueryRequest("dc1", any("create", "create", "update", "delete"), query, TOKEN);
    }

    private TxnOp operation() {
        String verb = any("set", "set", "set", "cas", "get", "delete", "delete-cas");
        return switch (random.nextInt(7)) {
            case 0 ->
                new TxnOp(
                        null,
                        new TxnNodeOp(
                                verb,
                                new NodeBuilder()
                                        .id(any("", id()))
                                        .node(node())
                                        .address("127.0.0.3")
                                        .build()),
                        null,
                        null,
                        null);
            case 1 -> new TxnOp(null, null, new TxnServiceOp(verb, node(), service()), null, null);
            case 2 -> new TxnOp(null, null, null, new TxnCheckOp(verb, check(node())), null);
            case 3 ->
                new TxnOp(
                        null,
                        null,
                        null,
                        null,
                        new TxnSessionOp("delete", session(id()).session()));
            default ->
                new TxnOp(
                        new TxnKVOp(any(keyVerb(), keyVerb(), "get-tree", "check-not-exists"), entry()),
                        null,
                        null,
                        null,
                        null);
        };
    }

    private List<ACLLink> links() {
        return random.nextBoolean() ? List.of() : List.of(new ACLLink(id(), ""));
    }

    private ACLToken token() {
        int number = 1 + random.nextInt(3);
        return new ACLTokenBuilder()
                .accessorId(id(number))
                .secretId(id(number + 3))
                .policies(links())
                .roles(links())
                .authMethod(any("", "", name()))
                .build();
    }

    private ACLPolicy policy(String id) {
        return new ACLPolicyBuilder()
                .id(id)
                .name(name())
                .rules("key_prefix \"a\" { policy = \"read\" }")
                .build();
    }

    private ACLRole role(String id) {
        return new ACLRoleBuilder().id(id).name(name()).policies(links()).build();
    }

    private ACLBindingRule rule(String id) {
        return new ACLBindingRuleBuilder()
                .id(id)
                .authMethod(name())
                .bindType("service")
                .bindName(name())
                .build();
    }

    private ACLAuthMethod authMethod() {
        return new ACLAuthMethodBuilder()
                .name(name())
                .type("jwt")
                .config(Map.of("JWTValidationPubKeys", List.of(PUBLIC_KEY)))
                .build();
    }

    private Input caChange() {
        CAConfiguration config =
                new CAConfiguration(id(), "consul", Map.of("LeafCertTTL", any("2h", "3h")), null, false, NO_INDEX);
        CARoot root = new CARootBuilder().id(name()).active(true).build();
        CAConsulProviderState key = new CAConsulProviderState(name(), "", "", "", NO_INDEX);
        return commandAndCall(
                ConnectCaMethods.CONFIGURATION_SET,
                new CARequest(CARequest.SET_ROOTS_AND_CONFIG, "dc1", 0, List.of(root), config, key, TOKEN));
    }

    private FederationStateRequest federationState() {
        CheckServiceNode gateway =
                new CheckServiceNode(new NodeBuilder().node(node()).build(), service(), List.of(check(node())));
        FederationState state = new FederationState(any("dc2", "dc3"), List.of(gateway), Instant.EPOCH, 0, NO_INDEX);
        return new FederationStateRequest("dc1", any("upsert", "upsert", "delete"), state, TOKEN);
    }

    private Input config() {
        String operation = any("upsert", "upsert", "upsert", "upsert-cas", "delete", "delete-cas");
        ConfigEntryRequest request = new ConfigEntryRequest("dc1", operation, configEntry(), TOKEN);
        if (random.nextInt(4) == 0) {
            Intention intention = new IntentionBuilder()
                    .sourceName(name())
                    .destinationName(name())
                    .action("allow")
                    .build();
            return input(
                    request,
                    IntentionMethods.APPLY,
                    new IntentionRequest("dc1", any("create", "upsert", "delete"), intention, TOKEN));
        }
        return operation.startsWith("delete")
                ? commandAndCall(ConfigMethods.DELETE, request)
                : commandAndCall(ConfigMethods.APPLY, request);
    }

    ConfigEntry configEntry() {
        String json = random.nextInt(4) == 0
                ? "{'Kind':'" + any(EntryKind.names().toArray(String[]::new)) + "'}"
                : ENTRIES.get(random.nextInt(ENTRIES.size()))
                        .replace("$A", name())
                        .replace("$B", name());
        return EntryReader.read(JsonReader.decode(
                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.STRICT));
    }

    private String candidateId() {
        return new UUID(0, random.nextInt(8)).toString();
    }

    private Input candidate() {
        DirEntry entry = entry();
        List<Canary> canaries = List.of(new Canary(node(), name()));
        Candidate candidate =
                new Candidate(candidateId(), Bytes.EMPTY, "", Candidate.ACTIVE, List.of(entry.key()), canaries, 0, 0);
        SyncChanges changes = new SyncChanges(List.of(new SyncEntry(entry.key(), entry.value(), 0)), null);
        return input(
                new StoredCandidate(candidate, List.of(entry), 0),
                CandidateMethods.START,
                new CandidateSync(
                        candidate.id(),
                        canaries,
                        new SyncRequest("dc1", Bytes.EMPTY, changes, false, 0, false, false, "", TOKEN)));
    }
}

package dev.praetor.consensus;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBatchDeleteRequest;
import dev.praetor.model.acl.ACLAuthMethodBatchSetRequest;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleBatchDeleteRequest;
import dev.praetor.model.acl.ACLBindingRuleBatchSetRequest;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyBatchDeleteRequest;
import dev.praetor.model.acl.ACLPolicyBatchSetRequest;
import dev.praetor.model.acl.ACLPolicyBuilder;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleBatchDeleteRequest;
import dev.praetor.model.acl.ACLRoleBatchSetRequest;
import dev.praetor.model.acl.ACLRoleBuilder;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBootstrapRequest;
import dev.praetor.model.acl.ACLTokenBuilder;
import dev.praetor.model.agentless.ClusterRegistrationBuilder;
import dev.praetor.model.agentless.OwnedCheck;
import dev.praetor.model.agentless.PruneDefinitions;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupStatus;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.CandidateTransition;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.catalog.Coord;
import dev.praetor.model.catalog.Coordinate;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.entry.ServiceConfigEntryBuilder;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.connect.CALeafRequest;
import dev.praetor.model.connect.CARequest;
import dev.praetor.model.coordinate.CoordinateBatch;
import dev.praetor.model.federation.FederationState;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.heartbeat.AgentDetails;
import dev.praetor.model.heartbeat.HeartbeatAgent;
import dev.praetor.model.heartbeat.HeartbeatAgentsUpdate;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.EraseRequest;
import dev.praetor.model.history.EraseRequestCodec;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.join.CaRotationCodec;
import dev.praetor.model.join.CaRotationCommand;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.JoinTokenCommand;
import dev.praetor.model.join.StoredJoinTokenCodec;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.kv.ExpireKeys;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.SetExpiringKey;
import dev.praetor.model.mesh.EnableVirtualIpsRequest;
import dev.praetor.model.mesh.ServiceVirtualIpCodec;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.migration.ReplayPosition;
import dev.praetor.model.migration.ReplayRequest;
import dev.praetor.model.operator.AutopilotConfig;
import dev.praetor.model.operator.AutopilotSetConfigRequest;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.peering.PeeringId;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWriteCodec;
import dev.praetor.model.peering.SecretsWriteCodec;
import dev.praetor.model.peering.TrustBundleWriteCodec;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.replicas.Checkpoint;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.DeregisterRequestBuilder;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.SessionBuilder;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.settings.SettingsFile;
import dev.praetor.model.settings.SettingsUpdate;
import dev.praetor.model.settings.StoredSettings;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.candidate.CandidateStateModule;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.heartbeat.HeartbeatStateModule;
import dev.praetor.state.history.HistoryStateModule;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.kv.KeyTtlCommands;
import dev.praetor.state.lifecycle.AgentlessCommands;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.migration.MigrationStateModule;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.report.ReportStateModule;
import dev.praetor.state.settings.SettingsStateModule;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.upgrade.SharedSchedules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Test helpers for creating commands and waiting for replies. */
public final class Commands {

    private Commands() {}

    public static Command set(String key, String value) {
        return set(key, value, "");
    }

    static Command set(String key, String value, String token) {
        return new Command(
                MessageType.KVS,
                new KVSRequest(
                        "dc1",
                        "set",
                        new DirEntryBuilder()
                                .key(Bytes.of(key))
                                .value(Bytes.of(value))
                                .build(),
                        new WriteRequest(token)));
    }

    /** Returns one command of each type, with the token set where the type has one. */
    public static List<Command> oneOfEachType(String token) {
        return Stream.concat(dataCommands(token).stream(), aclCommands().stream())
                .toList();
    }

    private static List<Command> dataCommands(String token) {
        WriteRequest write = new WriteRequest(token);
        return List.of(
                set("key", "value", token),
                new Command(
                        MessageType.REGISTER,
                        new RegisterRequestBuilder()
                                .datacenter("dc1")
                                .node("node")
                                .address("127.0.0.9")
                                .writeRequest(write)
                                .build()),
                new Command(
                        MessageType.DEREGISTER,
                        new DeregisterRequestBuilder()
                                .datacenter("dc1")
                                .node("other")
                                .writeRequest(write)
                                .build()),
                new Command(
                        MessageType.SESSION,
                        new SessionRequest(
                                "dc1",
                                "destroy",
                                new SessionBuilder().id("b0a1").build(),
                                write)),
                new Command(
                        MessageType.PREPARED_QUERY,
                        new PreparedQueryRequest(
                                "dc1",
                                "create",
                                new PreparedQueryBuilder()
                                        .id("b0a2")
                                        .name("geo")
                                        .token("its own")
                                        .build(),
                                write)),
                new Command(
                        CaStateModule.CONNECT_CA,
                        new CARequest(
                                CARequest.SET_ROOTS_AND_CONFIG,
                                "dc1",
                                7,
                                null,
                                CAConfigurationCodec.ZERO,
                                null,
                                write)),
                new Command(
                        JoinStateModule.JOIN_TOKEN,
                        new JoinTokenCommand("create", StoredJoinTokenCodec.ZERO, Instant.EPOCH)),
                new Command(
                        JoinStateModule.ENROLLMENT,
                        EnrollmentCommand.remove(new EnrolledNode("n", "id", true, 8501, 7))),
                new Command(JoinStateModule.CA_ROTATION, CaRotationCommand.start("ca/done", CaRotationCodec.ZERO)),
                new Command(PeeringStateModule.WRITE, PeeringWriteCodec.ZERO),
                new Command(PeeringStateModule.DELETE, new PeeringId("id")),
                new Command(PeeringStateModule.TERMINATE, new PeeringId("id")),
                new Command(PeeringStateModule.TRUST_BUNDLE, TrustBundleWriteCodec.ZERO),
                new Command(PeeringStateModule.SECRETS, SecretsWriteCodec.ZERO),
                new Command(PeeringStateModule.SYNC, PeeringSync.ofList("id", List.of("web"))),
                new Command(CaStateModule.CONNECT_CA_LEAF, CALeafRequest.INCREMENT_INDEX),
                new Command(
                        MessageType.FEDERATION_STATE,
                        new FederationStateRequest(
                                "dc1",
                                "upsert",
                                new FederationState("dc2", null, Instant.EPOCH, 7, new RaftIndex(0, 0)),
                                write)),
                new Command(
                        ConfigEntryStateModule.CONFIG_BATCH,
                        ConfigBatchRequest.command(List.of(ConfigBatchRequest.upsert(
                                new ServiceConfigEntryBuilder().name("web").build())))),
                new Command(
                        MessageType.CONFIG_ENTRY,
                        new ConfigEntryRequest(
                                "dc1",
                                ConfigEntryRequest.UPSERT,
                                new ServiceConfigEntryBuilder().name("web").build(),
                                write)),
                new Command(MessageType.TOMBSTONE, new TombstoneRequest("dc1", "reap", 1, write)),
                new Command(
                        MessageType.COORDINATES,
                        new CoordinateBatch(List.of(
                                new Coordinate("node", "", "", new Coord(List.of(0.25, -0.5), 1.5, 0.125, 1.0e-5))))),
                new Command(MessageType.TXN, new TxnRequest("dc1", List.of(), write)),
                new Command(
                        MessageType.AUTOPILOT,
                        new AutopilotSetConfigRequest("dc1", AutopilotConfig.DEFAULT, true, write)),
                new Command(
                        MessageType.SYSTEM_METADATA,
                        new SystemMetadataRequest(
                                "dc1", "upsert", new SystemMetadataEntry("fact", "value", new RaftIndex(0, 0)), write)),
                new Command(SystemStateModule.CHECKPOINT, new Checkpoint("id", "salt")),
                new Command(MessageType.RESTORE, new RestoreRequest("b0a1", RestoreRequest.PART, 7, Bytes.of("data"))));
    }

    private static List<Command> aclCommands() {
        ACLToken token =
                new ACLTokenBuilder().accessorId("a1").description("one").build();
        ACLPolicy policy = new ACLPolicyBuilder().id("b1").name("reader").build();
        ACLRole role = new ACLRoleBuilder().id("c1").name("readers").build();
        ACLBindingRule rule =
                new ACLBindingRuleBuilder().id("d1").bindType("service").build();
        ACLAuthMethod method =
                new ACLAuthMethodBuilder().name("builds").type("jwt").build();
        return List.of(
                new Command(
                        BackupStateModule.REPORT_BACKUPS,
                        new BackupReportRequest(
                                "",
                                new BackupReport(
                                        "",
                                        Duration.ofHours(1),
                                        List.of(new BackupStatus("/backups", null, "disk full"))),
                                new WriteRequest(""))),
                new Command(
                        CandidateStateModule.START,
                        new StoredCandidate(
                                new Candidate(
                                        "id",
                                        Bytes.of("config/"),
                                        "m",
                                        Candidate.ACTIVE,
                                        List.of(Bytes.of("config/a")),
                                        List.of(new Canary("n1", "web", "web")),
                                        0,
                                        0),
                                List.of(),
                                9)),
                new Command(
                        CandidateStateModule.UPDATE,
                        new CandidateTransition("id", Bytes.of("config/"), Candidate.EXPIRED, 9)),
                new Command(
                        ReportStateModule.REPORT_CONFIG,
                        new ReportWrite(
                                "",
                                new ConfigReport("n1", "web", "config/", 7, "rejected", "no port"),
                                false,
                                new WriteRequest(""))),
                new Command(MigrationStateModule.MIGRATION, MigrationUpdate.commit(MigrationRecord.INITIAL)),
                new Command(ReplayStateModule.REPLAY, ReplayRequest.start(9, new ReplayPosition(5, 121))),
                new Command(
                        HeartbeatStateModule.UPDATE,
                        new HeartbeatAgentsUpdate(List.of(new HeartbeatAgent(
                                new AgentDetails("n1", "id", "10.0.0.1", "b", "p", "e", Duration.ofHours(1)),
                                HeartbeatAgent.ALIVE,
                                7,
                                9)))),
                new Command(SharedSchedules.SHARE, new SharedSchedule("s1", "{}")),
                new Command(
                        SettingsStateModule.UPDATE_SETTINGS,
                        new SettingsUpdate(
                                new StoredSettings(Map.of("a", "1"), List.of(new SettingsFile("s1", Map.of("a", "1")))),
                                "{}",
                                StoredSettings.NONE,
                                "")),
                new Command(VirtualIpStateModule.ENABLE_VIRTUAL_IPS, new EnableVirtualIpsRequest(5)),
                new Command(VirtualIpStateModule.MANUAL_VIRTUAL_IPS, ServiceVirtualIpCodec.ZERO),
                new Command(KeyTtlCommands.SET_EXPIRING_KEY, new SetExpiringKey(DirEntryCodec.ZERO, true, 1_000)),
                new Command(
                        AgentlessCommands.REGISTER,
                        new ClusterRegistrationBuilder()
                                .serviceId("web")
                                .checks(List.of(new OwnedCheck(HealthCheckCodec.ZERO, "{}")))
                                .build()),
                new Command(AgentlessCommands.PRUNE, new PruneDefinitions(List.of("c"))),
                new Command(KeyTtlCommands.EXPIRE_KEYS, new ExpireKeys(List.of(Bytes.of("a")), 1_000)),
                new Command(HistoryStateModule.ERASE_HISTORY, EraseRequestCodec.ZERO)
                        .stamped(new Stamp(1_000, new Author("request", "accessor", "ci", "10.0.0.7", "c1"), 2, "s1")),
                new Command(
                        HistoryStateModule.ERASE_OBJECT_HISTORY,
                        new EraseRequest("", "config", NameFilter.ALL, new WriteRequest(""))),
                new Command(MessageType.ACL_BOOTSTRAP, new ACLTokenBootstrapRequest(token, 7)),
                new Command(
                        MessageType.ACL_TOKEN_SET,
                        new ACLTokenBatchSetRequest(List.of(token), true, false, true, false)),
                new Command(MessageType.ACL_TOKEN_DELETE, new ACLTokenBatchDeleteRequest(List.of("a1"))),
                new Command(MessageType.ACL_POLICY_SET, new ACLPolicyBatchSetRequest(List.of(policy))),
                new Command(MessageType.ACL_POLICY_DELETE, new ACLPolicyBatchDeleteRequest(List.of("b1"))),
                new Command(MessageType.ACL_ROLE_SET, new ACLRoleBatchSetRequest(List.of(role), true)),
                new Command(MessageType.ACL_ROLE_DELETE, new ACLRoleBatchDeleteRequest(List.of("c1"))),
                new Command(MessageType.ACL_BINDING_RULE_SET, new ACLBindingRuleBatchSetRequest(List.of(rule))),
                new Command(MessageType.ACL_BINDING_RULE_DELETE, new ACLBindingRuleBatchDeleteRequest(List.of("d1"))),
                new Command(MessageType.ACL_AUTH_METHOD_SET, new ACLAuthMethodBatchSetRequest(List.of(method))),
                new Command(
                        MessageType.ACL_AUTH_METHOD_DELETE, new ACLAuthMethodBatchDeleteRequest(List.of("builds"))));
    }

    /** Waits for a reply and returns its value. */
    public static <T> T await(Reply<T> reply) {
        CompletableFuture<T> future = new CompletableFuture<>();
        reply.whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<T> success -> future.complete(success.value());
                case Outcome.Failure<T> failure -> future.completeExceptionally(failure.cause());
            }
        });
        try {
            return future.get(60, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed.getCause());
        } catch (InterruptedException | java.util.concurrent.TimeoutException late) {
            throw new IllegalStateException(late);
        }
    }

    /** Waits for a command to be applied and returns its index. */
    static long awaitApplied(Reply<Submission> reply) {
        return switch (await(reply)) {
            case Submission.Applied applied -> applied.index();
            case Submission other -> throw new AssertionError("not applied: " + other);
        };
    }
}

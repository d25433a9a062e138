package dev.praetor.server.recovery;

import dev.praetor.base.Build;
import dev.praetor.base.Lists;
import dev.praetor.base.metrics.GcPauses;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.doctor.Situation;
import dev.praetor.model.doctor.Situation.Fact;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.ReplicaMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.admission.PrefixLedger;
import dev.praetor.server.backup.BackupModule;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.clustersettings.BackupRecipients;
import dev.praetor.server.clustersettings.SettingsModule;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.join.ClusterCaReport;
import dev.praetor.server.join.MissingServers;
import dev.praetor.server.journal.JournalService;
import dev.praetor.server.members.OldServers;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.server.stored.VaultCheck;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.backup.BackupTable;
import dev.praetor.state.connect.CaTables;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.migration.MigrationStateModule;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Diagnosis and recovery from lost quorum. */
public final class RecoveryModule implements ServerModule {
    private static final Duration DOCTOR_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SETTINGS_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

    private final @Nullable Path directory;
    private final BackupModule backups;
    private final SettingsModule settings;
    private final Supplier<ReplicaReport> replicas;
    private final JournalService history;
    private final PrefixLedger prefixes;
    private final InvalidValues invalidValues = new InvalidValues();
    private final boolean migrating;

    /** @param directory the Raft directory; {@code null} if the log is in memory */
    public RecoveryModule(
            @Nullable Path directory,
            BackupModule backups,
            SettingsModule settings,
            Supplier<ReplicaReport> replicas,
            JournalService history,
            PrefixLedger prefixes,
            boolean migrating) {
        this.prefixes = prefixes;
        this.history = history;
        this.replicas = replicas;
        this.settings = settings;
        this.migrating = migrating;
        this.backups = backups;
        this.directory = directory;
    }

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        ServerLinks links = context.tools().links();
        PeerAddresses addresses = new PeerAddresses(
                context.datacenter(),
                links == null ? _ -> null : links.servers(),
                directory == null ? null : directory.resolve("servers"));
        StatusClient servers = new StatusClient(context, addresses, observeGcPauses(registry, context), backups);
        RecoveryCoordinator coordinator = new RecoveryCoordinator(context, servers);
        registry.method(
                RecoveryMethods.STATUS,
                (_, _) -> Reply.by(servers.executor(), servers::local).map(Responses::unshared));
        registry.method(
                RecoveryMethods.DOCTOR,
                (request, _) -> authorized(
                        servers,
                        context,
                        request.options().token(),
                        Access.READ,
                        permissions -> diagnose(context, servers, request, permissions)));
        SharedLevel level = new SharedLevel(
                context.clock(), () -> Reply.by(servers.executor(), () -> checkServers(context, servers)));
        registry.method(RecoveryMethods.DOCTOR_LEVEL, (_, _) -> level.get().map(Responses::unshared));
        registry.method(
                RecoveryMethods.LEADER_FINDINGS,
                (request, _) -> authorized(
                        servers,
                        context,
                        request.options().token(),
                        Access.READ,
                        permissions -> Reply.of(advise(context, LeaderChecks.of(context, permissions.authorizer())))));
        registry.method(
                RecoveryMethods.SETTINGS,
                (request, _) -> authorized(
                        servers, context, request.options().token(), Access.READ, _ -> Reply.of(report(context))));
        registry.method(
                RecoveryMethods.PLAN,
                (request, _) -> authorized(
                        servers, context, request.options().token(), Access.READ, _ -> Reply.of(coordinator.plan())));
        registry.method(
                RecoveryMethods.RECOVER,
                (request, _) -> authorized(
                        servers,
                        context,
                        request.writeRequest().token(),
                        Access.WRITE,
                        _ -> coordinator.recover(request)));
        QuorumRecovery raft = context.consensus().recovery();
        Path dataDirectory = context.settings().dataDirectory();
        if (dataDirectory != null) {
            registry.beforeRaftStops(new LastCopy(context, dataDirectory)::saveIfDamaged);
        }
        if (raft != null && links != null) {
            Witnesses witnesses = new Witnesses(context.pools().lan(), context.datacenter());
            GenerationWatch watch = new GenerationWatch(
                    context.settings().nodeId(), raft, servers, addresses, witnesses, context.timers());
            raft.forks().beforeAdding(new PeerAdmission(context.settings().nodeId(), servers)::admit);
            context.pools().lanEvents().add(watch);
            registry.onStart(watch::start);
            registry.beforeRaftStops(watch::close);
            DiskFailover failover =
                    new DiskFailover(context.settings().nodeId(), context.consensus(), servers, context.timers());
            registry.onStart(failover::start);
            registry.beforeRaftStops(failover::close);
        }
    }

    private SettingsReport report(ServerContext context) {
        if (!migrating) {
            return settings.report();
        }
        VaultCheck vault = VaultCheck.of(context.consensus().snapshot(), StoredObjects.Host.of(context.settings()));
        return settings.report().withVault(vault.index(), vault.isUnusable());
    }

    /** A server without an election timeout is spared the cost of observing. */
    private static LongSupplier observeGcPauses(ModuleRegistry registry, ServerContext context) {
        if (context.consensus().electionTimeout().isZero()) {
            return () -> 0;
        }
        GcPauses pauses = GcPauses.observe(context.clock(), _ -> {});
        registry.beforeRaftStops(pauses::close);
        return pauses::longestRecentMillis;
    }

    private interface Task<R> {
        Reply<R> run(Permissions permissions) throws Exception;
    }

    /** Runs a blocking task if the token has the given access to {@code operator}. */
    private <R> Reply<RpcResponse<R>> authorized(
            StatusClient servers, ServerContext context, String token, Access access, Task<R> task) {
        return new LeaderlessTokens(context, migrating).of(token).then(permissions -> {
            permissions.require(Resource.OPERATOR, access);
            Reply<Reply<R>> started = Reply.by(servers.executor(), () -> task.run(permissions));
            return started.then(reply -> reply.map(Responses::unshared));
        });
    }

    private Reply<List<Finding>> diagnose(
            ServerContext context, StatusClient servers, DCSpecificRequest request, Permissions permissions)
            throws InterruptedException {
        Reply<List<FederationCheck.Route>> federation = FederationCheck.probe(context, servers, DOCTOR_TIMEOUT);
        Reply<List<Finding>> fromLeader = leaderFindings(context, servers, request);
        StatusSurvey survey = servers.survey(DOCTOR_TIMEOUT);
        List<Observation> observed = observe(context, servers, survey);
        KeyChecks keys = new KeyChecks(
                context.consensus().snapshot(),
                permissions.authorizer(),
                context.settings().acl().keyList());
        observed.add(keys.store(context.quota().usage()));
        observed.addAll(keys.rules(prefixes, invalidValues));
        RejectedConfigCheck.of(context.consensus().snapshot(), permissions.authorizer())
                .ifPresent(observed::add);
        PendingConfigCheck.of(history.journal().view(), permissions.authorizer())
                .ifPresent(observed::add);
        PolicyCheck.of(context.consensus().snapshot(), permissions.authorizer()).ifPresent(observed::add);
        if (context.settings().connect().allowsByDefault(context.settings().acl())) {
            ExportCheck.of(context.consensus().snapshot(), context.settings().datacenter(), permissions.authorizer())
                    .ifPresent(observed::add);
        }
        observed.addAll(LeaderChecks.of(context, permissions.authorizer()));
        GatewayCertificates.check(
                        context.consensus().snapshot(),
                        permissions.authorizer(),
                        context.settings().timings().certificateExpiry(),
                        Instant.ofEpochMilli(context.clock().wallMillis()))
                .ifPresent(observed::add);
        history.heavyKeys()
                .map(heavy -> HistoryCheck.of(
                        heavy,
                        permissions.authorizer(),
                        context.settings().acl().keyList()))
                .ifPresent(observed::add);
        // Without a leader, each server might replay its log to resolve the token.
        Reply<List<Observation>> compared =
                context.consensus().leadership().leaderId().isEmpty()
                        ? Reply.of(List.of())
                        : compareSettings(context, servers, survey, request);
        Reply<ReplicaReport> comparison = facts(context).contains(Fact.CONSUL_IN_CHARGE)
                ? Reply.of(replicas.get())
                : lastComparison(context, servers, request);
        return compared.map(more -> Lists.concat(observed, more))
                .then(all -> comparison.map(report -> Lists.concat(all, ReplicaCheck.of(report))))
                .then(all ->
                        federation.map(routes -> Lists.concat(all, FederationCheck.findings(context, routes, survey))))
                .then(all -> fromLeader.map(more -> Lists.concat(advise(context, all), more)));
    }

    /** Runs the checks that need no token. Blocks. */
    private List<Finding> checkServers(ServerContext context, StatusClient servers) throws InterruptedException {
        List<Observation> observed = observe(context, servers, servers.survey(DOCTOR_TIMEOUT));
        observed.add(context.quota().usage().observe());
        // The verdict learns this from the catalog.
        observed.removeIf(each -> each.problem() == Problem.SERVER_MISSING);
        return advise(context, Lists.concat(observed, ReplicaCheck.of(replicas.get())));
    }

    private List<Finding> advise(ServerContext context, List<Observation> observed) {
        return new Advice(Situation.of(facts(context), observed, List.of())).findings(observed);
    }

    /** Other checks report a leader that does not respond. */
    private static Reply<List<Finding>> leaderFindings(
            ServerContext context, StatusClient servers, DCSpecificRequest request) {
        String leader = context.consensus().leadership().leaderId();
        return leader.isEmpty() || leader.equals(context.settings().nodeId())
                ? Reply.of(List.of())
                : servers.call(leader, RecoveryMethods.LEADER_FINDINGS, request, DOCTOR_TIMEOUT)
                        .otherwise(_ -> Reply.of(List.of()));
    }

    /** A server forgets its comparisons when a repair restarts it, so one that knows no difference queries the leader. */
    private Reply<ReplicaReport> lastComparison(
            ServerContext context, StatusClient servers, DCSpecificRequest request) {
        ReplicaReport own = replicas.get();
        String leader = context.consensus().leadership().leaderId();
        return !own.differences().isEmpty()
                        || leader.isEmpty()
                        || leader.equals(context.settings().nodeId())
                ? Reply.of(own)
                : servers.call(leader, ReplicaMethods.REPORT, request, REPORT_TIMEOUT)
                        .otherwise(_ -> Reply.of(own));
    }

    private Set<Fact> facts(ServerContext context) {
        StateSnapshot state = context.consensus().snapshot();
        Set<Fact> facts = EnumSet.of(Fact.SERVER);
        if (context.consensus().recovery() == null) {
            facts.add(Fact.IN_MEMORY);
        }
        if (JoinTables.authority(state) != null) {
            facts.add(Fact.ENROLLED);
        }
        if (new LeaderlessTokens(context, migrating).isStandby(state)) {
            facts.add(Fact.CONSUL_IN_CHARGE);
        }
        return facts;
    }

    /** Skips the servers of other releases, which may lack the method or have other defaults. */
    private Reply<List<Observation>> compareSettings(
            ServerContext context, StatusClient servers, StatusSurvey survey, DCSpecificRequest request) {
        Map<String, SettingsReport> reports = new ConcurrentHashMap<>();
        Set<String> skipped = ConcurrentHashMap.newKeySet();
        Reply<Boolean> all = Reply.of(true);
        for (ServerStatus status : survey.statuses()) {
            if (status.id().equals(context.settings().nodeId())) {
                reports.put(status.node(), settings.report());
            } else if (status.version().equals(Build.current().label())) {
                Reply<Boolean> received = servers.call(status.id(), RecoveryMethods.SETTINGS, request, SETTINGS_TIMEOUT)
                        .map(report -> reports.put(status.node(), report) == null)
                        .otherwise(_ -> Reply.of(skipped.add(status.node())));
                all = all.then(_ -> received);
            } else {
                skipped.add(status.node());
            }
        }
        return all.map(_ -> SettingsCheck.of(reports, skipped));
    }

    /** Only a cluster that serves requests and outlives a server gets the reminder. */
    private boolean isUpgradeUnfinished(ServerContext context) {
        return directory != null
                && !migrating
                && context.consensus().members().size() > 1
                && (context.consensus().leadership().leading()
                        || context.consensus().hasCaughtUp())
                && !context.versionGate().has(ClusterVersion.NEWEST);
    }

    private List<Observation> observe(ServerContext context, StatusClient servers, StatusSurvey survey) {
        Instant now = Instant.ofEpochMilli(context.clock().wallMillis());
        RaftPosition position = servers.position();
        boolean superseded = !new Witnesses(context.pools().lan(), context.datacenter())
                .ofLaterGeneration(position.cluster())
                .isEmpty();
        List<Observation> findings = new ArrayList<>(new ServerChecks(
                        position,
                        survey,
                        BackupTable.list(context.consensus().snapshot()),
                        BackupRecipients.of(context.consensus().snapshot()),
                        servers::name,
                        superseded,
                        context.members().members().stream()
                                .filter(member -> member.status() == MemberStatus.ALIVE && OldServers.isTooOld(member))
                                .map(member -> member.name())
                                .toList(),
                        now)
                .findings());
        findings.addAll(StorageCheck.of(survey.statuses()));
        ForkCheck.of(survey.statuses(), servers::name).ifPresent(findings::add);
        findings.add(GcPauseCheck.of(survey.statuses()));
        MeshRootCheck.of(CaTables.activeRoot(context.consensus().snapshot()), now)
                .ifPresent(findings::add);
        findings.addAll(ClusterCaReport.findings(
                context.consensus().snapshot(), context.members().members(), now));
        if (migrating) {
            MigrationCheck.ofFinalCheck(
                            MigrationStateModule.read(context.consensus().snapshot()))
                    .ifPresent(findings::add);
        }
        MigrationCheck.of(context.consensus().snapshot(), context.pools().lan().members())
                .ifPresent(findings::add);
        MissingServers missing = MissingServers.of(context);
        if (!missing.lost().isEmpty()) {
            // The lost servers are the cause.
            findings.removeIf(finding -> finding.problem() == Problem.TOO_FEW_SERVERS);
        }
        findings.addAll(missing.findings());
        if (!context.consensus().leadership().leaderId().isEmpty() && isUpgradeUnfinished(context)) {
            findings.add(Problem.UPGRADE_UNFINISHED.observed(
                    missingUntilFinished(context.versionGate().version())));
        }
        return findings;
    }

    private static String missingUntilFinished(ClusterVersion version) {
        return "The newest features are off, because the cluster has version " + version.number() + " instead of "
                + ClusterVersion.NEWEST.number();
    }
}

package dev.praetor.agent.doctor;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.connect.MeshCertificates;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.join.CredentialFiles;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.JavaRuntime;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Advice;
import dev.praetor.model.doctor.Diagnosis;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.doctor.Situation;
import dev.praetor.model.doctor.Situation.Fact;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TimeLimit;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.recovery.Disks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code GET /v1/praetor/doctor}: combines a server's findings with this agent's. The server authorizes the request. If
 * none responds in time, the agent does so from its ACL cache.
 */
public record DoctorEndpoint(
        RuntimeConfig config,
        AgentTls tls,
        Supplier<Pools> pools,
        Clock clock,
        Timers timers,
        FeatureChecks features,
        TokenExpiryMonitor tokens,
        Supplier<List<RejectedEntry>> rejected,
        AgentMesh mesh,
        MeshCertificates certificates,
        Supplier<List<String>> inheritedDefaults) {
    private static final Duration SERVER_TIMEOUT = Duration.ofMillis(3500);

    /** The token is resolved while the server is called, because a late response suggests that this is slow too. */
    private static final Duration TOKEN_TIMEOUT = SERVER_TIMEOUT.plusSeconds(1);

    public void register(Routes routes, Api api, AclGuard guard) {
        routes.get("/v1/praetor/doctor", "Check the local datacenter for problems")
                .query("redacted")
                .returns(Finding[].class)
                .handler(request -> (request.parameters().has("redacted")
                                ? redacted(request, api)
                                : findings(request, api, guard))
                        .map(findings -> Response.json(JsonLists.encode(findings, FindingCodec.INSTANCE))));
        new VerdictEndpoint(
                        api,
                        timers,
                        guard,
                        request -> findings(request, api, guard)
                                .otherwise(cause -> ErrorCode.of(cause).isDenial()
                                        ? redacted(request, api)
                                                .otherwise(_ -> Reply.of(List.of()))
                                                .then(found -> found.isEmpty() ? Reply.failed(cause) : Reply.of(found))
                                        : Reply.failed(cause)))
                .register(routes);
    }

    /** Returns one finding without details if a check of the servers has found a fault. Needs no permission. */
    private Reply<List<Finding>> redacted(Request request, Api api) {
        Caller caller = api.parameters().caller(request);
        return within(
                        SERVER_TIMEOUT,
                        api.router().call(RecoveryMethods.DOCTOR_LEVEL, DCSpecificRequestCodec.ZERO, caller))
                .map(RpcResponse::value)
                .map(level -> Finding.severity(level) == 0
                        ? List.of()
                        : List.of(new Finding(
                                "servers",
                                level,
                                "A check of the servers has found a problem",
                                "Run \"praetor doctor\" with a token that has operator:read",
                                List.of("redacted"))));
    }

    private Reply<List<Finding>> findings(Request request, Api api, AclGuard guard) {
        CommonParameters common = api.parameters();
        String datacenter = common.datacenter(request);
        if (!datacenter.isEmpty() && !datacenter.equals(api.datacenter())) {
            throw new HttpError(
                    400,
                    "Cannot check the datacenter " + datacenter + " from " + api.datacenter()
                            + "; send the request to one of its agents");
        }
        return allFindings(request, api, guard);
    }

    /** Checks the local datacenter's servers, and this agent. */
    Reply<List<Finding>> allFindings(Request request, Api api, AclGuard guard) {
        CommonParameters common = api.parameters();
        DCSpecificRequest call = inDatacenter(new QueryOptionsBuilder().token(common.token(request)));
        Reply<List<Observation>> peerings = optional(features.peerings(call.options(), common.caller(request)));
        Reply<List<Observation>> own = observeAgent(Reply.defer(() -> guard.permissions(request)));
        Reply<Permissions> token = within(TOKEN_TIMEOUT, Reply.defer(() -> guard.permissions(request)));
        return within(SERVER_TIMEOUT, api.router().call(RecoveryMethods.DOCTOR, call, common.caller(request)))
                .map(RpcResponse::value)
                .otherwise(cause -> withoutServers(token, guard, cause))
                .then(servers -> own.then(found -> peerings.map(more -> concat(found, more)))
                        .then(found -> Reply.by(Thread::startVirtualThread, () -> diagnose(servers, found))));
    }

    /** Checks only this agent, and that a server responds to it. That costs the servers almost nothing. */
    Reply<List<Finding>> agentFindings(Api api, Permissions granted) {
        Reply<List<Observation>> own = observeAgent(Reply.of(granted));
        DCSpecificRequest call = inDatacenter(new QueryOptionsBuilder().allowStale(true));
        return within(SERVER_TIMEOUT, api.router().call(StatusMethods.LEADER, call, Caller.SELF))
                .map(_ -> facts().contains(Fact.CONSUL_IN_CHARGE) ? List.of(notChecked()) : List.<Observation>of())
                .otherwise(cause -> Reply.of(List.of(noResponse(cause))))
                .map(observed -> new Advice(Situation.of(facts(), observed, List.of())).findings(observed))
                .then(servers ->
                        own.then(found -> Reply.by(Thread::startVirtualThread, () -> diagnose(servers, found))));
    }

    private DCSpecificRequest inDatacenter(QueryOptionsBuilder options) {
        return new DCSpecificRequest(config.node().datacenter(), null, QuerySourceCodec.ZERO, "", options.build());
    }

    private Reply<List<Observation>> observeAgent(Reply<Permissions> caller) {
        Reply<List<Observation>> dns = optional(Reply.defer(features::dns));
        Reply<List<Observation>> ownTokens = optional(tokens.check());
        Reply<List<Observation>> services = optional(caller.then(this::checkServices));
        return dns.then(found -> ownTokens.map(more -> concat(found, more)))
                .then(found -> services.map(more -> concat(found, more)));
    }

    private static Observation notChecked() {
        return Problem.SERVERS_NOT_CHECKED.observed(
                "The servers were not checked, because they run Consul or a release without this command");
    }

    private Observation noResponse(Throwable cause) {
        return (liveServers().isEmpty() ? Problem.NO_SERVER_KNOWN : Problem.SERVERS_UNREACHABLE)
                .observed("No leader is known: no server responded (" + cause.getMessage() + ")");
    }

    private Reply<List<Observation>> checkServices(Permissions granted) {
        List<Observation> local = concat(
                RegistrationCheck.of(
                        rejected.get(),
                        name -> name.isEmpty()
                                ? granted.allows(
                                        Resource.NODE,
                                        Access.READ,
                                        config.node().name())
                                : granted.allows(Resource.SERVICE, Access.READ, name)),
                ProxyCheck.of(mesh.statuses(granted), mesh.localChecks(), mesh.wasTlsPortDialed()));
        return certificates.failingRenewals().map(leaves -> concat(local, LeafCheck.of(leaves, granted)));
    }

    /** Omits a check that cannot run, such as without a leader, which has its own finding. */
    private Reply<List<Observation>> optional(Reply<List<Observation>> check) {
        return within(SERVER_TIMEOUT, check).otherwise(_ -> Reply.of(List.of()));
    }

    private Reply<List<Finding>> withoutServers(Reply<Permissions> token, AclGuard guard, Throwable cause) {
        if (ErrorCode.of(cause).isDenial()) {
            // A secondary's server applies the down policy if the primary does not respond.
            return token.map(Permissions::isFallback)
                    .otherwise(_ -> Reply.of(false))
                    .then(unverified -> Reply.failed(
                            unverified ? new HttpError(503, "Cannot check the token" + primaryHint()) : cause));
        }
        Observation observed = ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD ? notChecked() : noResponse(cause);
        Advice advice = new Advice(Situation.of(facts(), List.of(observed), List.of()));
        List<Finding> findings = List.of(advice.finding(observed));
        if (guard.aclsDisabled()) {
            return Reply.of(findings);
        }
        Finding finding = advice.finding(features.heartbeats()
                .filter(each -> each.problem() == Problem.HEARTBEATS_FAILING)
                .orElse(observed));
        HttpError unverified = new HttpError(
                503, "Cannot check the token. " + finding.message() + ". " + finding.fix() + primaryHint());
        return token.otherwise(_ -> Reply.failed(unverified)).map(permissions -> {
            // A denial by the down policy says nothing about the token, and would hide the outage.
            if (permissions.isFallback() && !permissions.allows(Resource.OPERATOR, Access.READ, "")) {
                throw unverified;
            }
            permissions.require(Resource.OPERATOR, Access.READ);
            return findings;
        });
    }

    private String primaryHint() {
        String primary = config.node().primaryDatacenter();
        return primary.isEmpty() || primary.equals(config.node().datacenter())
                ? ""
                : ". Tokens that are not replicated need the primary datacenter " + primary
                        + ", so check that the servers can reach it";
    }

    private <T> Reply<T> within(Duration limit, Reply<T> reply) {
        return TimeLimit.within(timers, limit, reply);
    }

    /** Adds the agent's own checks to those that have run. Blocks. */
    private List<Finding> diagnose(List<Finding> servers, List<Observation> observed) {
        List<Observation> all = new ArrayList<>(observed);
        all.addAll(features.local());
        all.addAll(RuntimeCheck.of(config.node().name(), config.node().server(), JavaRuntime.current()));
        all.addAll(checkAgent(servers));
        List<String> inherited = inheritedDefaults.get();
        if (!inherited.isEmpty()) {
            // The check of this agent's own ACL settings would contradict it.
            all.removeIf(each -> each.id().equals("acl") && each.problem() == null);
            all.removeIf(each -> each.problem() == Problem.ACLS_DISABLED && inherited.contains("acl.enabled = true"));
            all.add(Problem.DENIES_AS_SERVERS_DO.observed(
                    config.node().name() + " takes settings that it omits from its servers, and so denies requests or"
                            + " connections that Consul and Praetor 0.9 allowed",
                    inherited));
        }
        return Diagnosis.of(concat(servers, new Advice(Situation.of(facts(), all, servers)).findings(all)));
    }

    private List<Member> liveServers() {
        return pools.get().lan().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && member.tag("role").equals(Pools.SERVER_ROLE))
                .toList();
    }

    private Set<Fact> facts() {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        if (config.node().server()) {
            facts.add(Fact.SERVER);
        }
        if (config.node().server() && config.node().devMode()) {
            facts.add(Fact.IN_MEMORY);
        }
        if (CredentialFiles.of(config) != null) {
            facts.add(Fact.ENROLLED);
        }
        List<Member> servers = liveServers();
        if (servers.stream().anyMatch(server -> server.tag("acls").equals("1"))) {
            facts.add(Fact.SERVERS_HAVE_ACLS);
        }
        if (!servers.isEmpty() && servers.stream().noneMatch(PraetorTag::isSet)) {
            facts.add(Fact.CONSUL_IN_CHARGE);
        }
        return facts;
    }

    private List<Observation> checkAgent(List<Finding> servers) {
        boolean responded = servers.stream()
                .noneMatch(finding -> finding.knownProblems().contains(Problem.SERVERS_UNREACHABLE)
                        || finding.knownProblems().contains(Problem.NO_SERVER_KNOWN));
        DiskUsage disk = Disks.measure(
                config.node().name(),
                config.node().devMode() ? null : config.node().dataDirectory());
        return new AgentChecks(
                        config,
                        tls.expiries(),
                        pools.get().lan().encrypted(),
                        responded && !config.node().server(),
                        disk,
                        Instant.ofEpochMilli(clock.wallMillis()))
                .findings();
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

package dev.praetor.agent.doctor;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.tls.AgentTls;
import dev.praetor.agent.xds.AgentMesh;
import dev.praetor.base.JavaRuntime;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.recovery.Disks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        AgentMesh mesh) {
    private static final Duration SERVER_TIMEOUT = Duration.ofMillis(3500);
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(1);
    private static final List<String> SERVER_CHECKS = List.of("quorum", "versions", "clock", "store", "gc", "backup");

    public void register(Routes routes, Api api, AclGuard guard) {
        routes.get("/v1/praetor/doctor", "Check the local datacenter for problems")
                .returns(Finding[].class)
                .handler(request -> handle(request, api, guard));
    }

    private Reply<Response> handle(Request request, Api api, AclGuard guard) {
        CommonParameters common = api.parameters();
        String datacenter = common.datacenter(request);
        if (!datacenter.isEmpty() && !datacenter.equals(api.datacenter())) {
            throw new HttpError(
                    400,
                    "Cannot check the datacenter " + datacenter + " from " + api.datacenter()
                            + "; send the request to one of its agents");
        }
        DCSpecificRequest call = new DCSpecificRequest(
                datacenter,
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(common.token(request)).build());
        Reply<List<Finding>> dns = optional(Reply.done().then(_ -> features.dns()));
        Reply<List<Finding>> peerings = optional(features.peerings(call.options(), common.caller(request)));
        Reply<List<Finding>> proxies = config.network().grpcTls().isEmpty()
                ? Reply.of(List.of())
                : optional(guard.permissions(request)
                        .map(granted -> ProxyCheck.of(mesh.statuses(granted), mesh.localChecks())));
        return within(SERVER_TIMEOUT, api.router().call(RecoveryMethods.DOCTOR, call, common.caller(request)))
                .map(RpcResponse::value)
                .otherwise(cause -> withoutServers(request, guard, cause))
                .then(found -> dns.map(more -> merge(found, more)))
                .then(found -> peerings.map(more -> merge(found, more)))
                .then(found -> proxies.map(more -> merge(found, more)))
                .map(found -> merge(found, features.local()))
                .map(found -> merge(found, List.of(checkRuntime())))
                .then(found -> Reply.by(Thread::startVirtualThread, () -> merge(found, checkAgent())))
                .map(findings -> Response.json(JsonLists.encode(findings, FindingCodec.INSTANCE)));
    }

    /** Omits a check that cannot run, such as without a leader, which has its own finding. */
    private Reply<List<Finding>> optional(Reply<List<Finding>> check) {
        return within(SERVER_TIMEOUT, check).otherwise(_ -> Reply.of(List.of()));
    }

    private Reply<List<Finding>> withoutServers(Request request, AclGuard guard, Throwable cause) {
        String error = String.valueOf(cause.getMessage());
        if (ErrorCode.of(cause).isDenial()) {
            return Reply.failed(cause);
        }
        List<Finding> findings = new ArrayList<>();
        boolean outdated = ErrorCode.of(cause) == ErrorCode.UNKNOWN_METHOD;
        String reason =
                outdated ? "the server runs a release without this command" : "no server responded (" + error + ")";
        String fix = outdated
                ? "Upgrade the servers; list them with: praetor members"
                : "Check retry_join and the network; list the servers with: praetor members";
        findings.add(
                outdated
                        ? Finding.warn("leader", "Not checked: " + reason, fix)
                        : Finding.fail("leader", "No leader is known: " + reason, fix));
        SERVER_CHECKS.forEach(id -> findings.add(Finding.warn(id, "Not checked: " + reason, fix)));
        if (guard.aclsDisabled()) {
            return Reply.of(findings);
        }
        return within(TOKEN_TIMEOUT, guard.permissions(request))
                .otherwise(_ ->
                        Reply.failed(new HttpError(503, "Cannot check the token: " + reason + features.isolation())))
                .map(permissions -> {
                    permissions.require(Resource.OPERATOR, Access.READ);
                    return findings;
                });
    }

    private <T> Reply<T> within(Duration limit, Reply<T> reply) {
        PendingReply<T> result = new PendingReply<>(reply::cancel);
        Timers.Timeout timeout = timers.schedule(limit, () -> {
            result.fail(new RpcException("timed out after " + limit.toMillis() + " ms"));
            reply.cancel();
        });
        reply.whenDone(outcome -> {
            timeout.cancel();
            result.complete(outcome);
        });
        return result;
    }

    private Finding checkRuntime() {
        return RuntimeCheck.of(config.node().name(), config.node().server(), JavaRuntime.current());
    }

    private List<Finding> checkAgent() {
        DiskUsage disk = Disks.measure(
                config.node().name(),
                config.node().devMode() ? null : config.node().dataDirectory());
        return new AgentChecks(
                        config,
                        tls.expiries(),
                        pools.get().lan().encrypted(),
                        disk,
                        Instant.ofEpochMilli(clock.wallMillis()))
                .findings();
    }

    /** Keeps the worse finding for each check, and the server's if they are equally severe. */
    private static List<Finding> merge(List<Finding> servers, List<Finding> agent) {
        Map<String, Finding> byId = new LinkedHashMap<>();
        Stream.concat(servers.stream(), agent.stream())
                .forEach(finding -> byId.merge(
                        finding.id(),
                        finding,
                        (first, second) ->
                                Finding.severity(second.level()) > Finding.severity(first.level()) ? second : first));
        return Finding.IDS.stream().map(byId::get).filter(Objects::nonNull).toList();
    }
}

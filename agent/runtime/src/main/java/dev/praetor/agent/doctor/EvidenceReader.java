package dev.praetor.agent.doctor;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.catalog.IndexedNodesWithGateways;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.explain.ExplainHealthRequest;
import dev.praetor.model.explain.IndexedHealthExplanation;
import dev.praetor.model.operator.AutopilotServerState;
import dev.praetor.model.operator.AutopilotState;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringQuery;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.IndexedReports;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.ReportListRequest;
import dev.praetor.model.request.ChecksInStateRequest;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.ServiceDumpRequest;
import dev.praetor.model.verdict.CatalogHealth;
import dev.praetor.model.verdict.Evidence;
import dev.praetor.model.verdict.Evidence.Coverage;
import dev.praetor.model.verdict.Verdict;
import dev.praetor.model.verdict.VerdictReport;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.OperatorMethods;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.PraetorMethods;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.StatusMethods;
import dev.praetor.protocol.TimeLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link Evidence} for one request. It runs during incidents, so its calls run in parallel, have a time
 * limit, and allow stale results. Not thread-safe.
 */
final class EvidenceReader {

    /** Longer than {@code doctor} waits for silent servers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Router router;
    private final Timers timers;
    private final Caller caller;
    private final String datacenter;
    private final String token;
    private final List<String> errors = new ArrayList<>();
    private boolean isFiltered;

    /** Lists are filtered, so only the calls that need {@code operator:read} can be denied. */
    private boolean wasDenied;

    EvidenceReader(Router router, Timers timers, Caller caller, String datacenter, String token) {
        this.router = router;
        this.timers = timers;
        this.caller = caller;
        this.datacenter = datacenter;
        this.token = token;
    }

    /** Blocks. Fails if neither the catalog nor {@code doctor} says anything, as for an unknown token. */
    Reply<Result> read(Reply<List<Finding>> doctor, boolean mayBeFiltered) throws IOException, InterruptedException {
        isFiltered = mayBeFiltered;
        Reply<Catalog> counted = countCatalog();
        Reply<IndexedHealthExplanation> servers =
                call(PraetorMethods.EXPLAIN_HEALTH, new ExplainHealthRequest(datacenter, "consul", "", "", stale("")));
        Reply<IndexedReports> reports = call(
                ConfigReportMethods.LIST,
                new ReportListRequest(datacenter, "", false, "", "", false, true, false, stale("")));

        String leader = optional(call(StatusMethods.LEADER, inDatacenter(stale(""))));
        // Without a leader, these calls would only wait for one.
        boolean hasLeader = leader != null && !leader.isEmpty();
        long unhealthy = hasLeader ? unhealthyServers() : 0;
        long failingPeerings = hasLeader ? failingPeerings() : 0;
        List<Finding> findings = orEmpty(optional(doctor));
        List<String> missing = missingServers(servers);

        Outcome<Catalog> outcome = counted.awaitOutcome();
        if (outcome instanceof Outcome.Failure<Catalog>(Throwable cause)
                && (findings.isEmpty() || ErrorCode.of(cause).isDenial())) {
            return Reply.failed(cause);
        }
        Catalog catalog = optional(outcome);
        isFiltered |= catalog != null && catalog.isFiltered();
        long rejecting = rejectingServices(reports);
        Evidence evidence = new Evidence(
                leader,
                catalog == null ? Coverage.NONE : errors.isEmpty() ? Coverage.ALL : Coverage.SOME,
                isFiltered,
                wasDenied,
                catalog == null ? CatalogHealth.EMPTY.counts() : catalog.counts(),
                unhealthy,
                missing.size(),
                failingPeerings,
                rejecting,
                findings);
        return Reply.of(new Result(evidence, missing, errors.stream().distinct().toList()));
    }

    record Result(Evidence evidence, List<String> missingServers, List<String> errors) {
        VerdictReport report() {
            Verdict verdict = Verdict.ofDatacenter(evidence);
            List<Finding> findings = evidence.findings();
            return new VerdictReport(
                    verdict.level().text(),
                    verdict.sentences(),
                    evidence.isFiltered(),
                    missingServers,
                    findings.stream().filter(Finding::isFault).toList(),
                    findings.stream().filter(finding -> !finding.isFault()).toList(),
                    errors);
        }
    }

    private record Catalog(HealthCounts counts, boolean isFiltered) {}

    private Reply<Catalog> countCatalog() {
        var request = new ServiceDumpRequest(
                datacenter, "", false, false, QuerySourceCodec.ZERO, "", stale(""), ServiceDumpRequest.HEALTH);
        return call(InternalMethods.SERVICE_DUMP, request)
                .then(dump -> dump.health() == null
                        ? countHere(dump)
                        : Reply.of(new Catalog(dump.health(), dump.meta().resultsFilteredByAcls())));
    }

    /** Consul's servers send the instances instead of the counts. Nodes without a service take another request. */
    private Reply<Catalog> countHere(IndexedNodesWithGateways dump) {
        var request = new ChecksInStateRequest(
                datacenter, null, "any", QuerySourceCodec.ZERO, "", stale("Status != \"passing\""));
        List<CheckServiceNode> instances = Lists.concat(orEmpty(dump.nodes()), orEmpty(dump.importedNodes()));
        return call(HealthMethods.CHECKS_IN_STATE, request)
                .then(checks -> Reply.by(
                        Thread::startVirtualThread,
                        () -> new Catalog(
                                CatalogHealth.ofInstances(instances, orEmpty(checks.healthChecks()))
                                        .counts(),
                                dump.meta().resultsFilteredByAcls()
                                        || checks.meta().resultsFilteredByAcls())));
    }

    private long unhealthyServers() throws InterruptedException {
        AutopilotState state = optional(call(OperatorMethods.AUTOPILOT_STATE, inDatacenter(onLeader())));
        Map<String, AutopilotServerState> servers = state == null ? null : state.servers();
        return servers == null
                ? 0
                : servers.values().stream()
                        .filter(server -> !server.health().healthy())
                        .count();
    }

    private List<String> missingServers(Reply<IndexedHealthExplanation> servers) throws InterruptedException {
        IndexedHealthExplanation found = optional(servers);
        if (found == null) {
            return List.of();
        }
        isFiltered |= found.meta().resultsFilteredByAcls();
        return orEmpty(found.explanation().missingServers());
    }

    /** A failure is no error, because peering may be disabled. */
    private long failingPeerings() throws IOException, InterruptedException {
        return call(PeeringMethods.LIST, new PeeringQuery(datacenter, "", "", onLeader()))
                .map(found -> found.all().stream()
                        .filter(peering -> peering.state().equals(Peering.FAILING))
                        .count())
                .otherwise(_ -> Reply.of(0L))
                .await();
    }

    /** A failure is no error, because a cluster enables reports only when all of its servers support them. */
    private static long rejectingServices(Reply<IndexedReports> reports) throws IOException, InterruptedException {
        return reports.map(found -> orEmpty(found.reports()).stream()
                        .filter(report -> report.status().equals(ConfigReport.REJECTED) && !report.pending())
                        .map(InstanceReport::serviceName)
                        .distinct()
                        .count())
                .otherwise(_ -> Reply.of(0L))
                .await();
    }

    private <T> @Nullable T optional(Reply<T> reply) throws InterruptedException {
        return optional(reply.awaitOutcome());
    }

    private <T> @Nullable T optional(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Success<T>(T value) -> value;
            case Outcome.Failure<T>(Throwable cause) -> {
                ErrorCode code = ErrorCode.of(cause);
                wasDenied |= code.isDenial();
                if (!code.isDenial() && code != ErrorCode.UNKNOWN_METHOD) {
                    errors.add(String.valueOf(cause.getMessage()));
                }
                yield null;
            }
        };
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q request) {
        return TimeLimit.within(timers, TIMEOUT, Reply.defer(() -> router.call(method, request, caller)))
                .map(RpcResponse::value);
    }

    private DCSpecificRequest inDatacenter(QueryOptions options) {
        return new DCSpecificRequest(datacenter, null, QuerySourceCodec.ZERO, "", options);
    }

    private QueryOptions onLeader() {
        return new QueryOptionsBuilder().token(token).build();
    }

    private QueryOptions stale(String filter) {
        return new QueryOptionsBuilder()
                .token(token)
                .allowStale(true)
                .filter(filter)
                .build();
    }
}

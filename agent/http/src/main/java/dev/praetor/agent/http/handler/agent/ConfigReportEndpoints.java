package dev.praetor.agent.http.handler.agent;

import static dev.praetor.agent.http.Endpoint.BLOCKING;
import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.QueryMetaHeaders;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.agent.http.StatusMapping;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.check.Probe;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ConfigReportCodec;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportCodec;
import dev.praetor.model.report.ReportListRequest;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RpcResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** {@code /v1/praetor/config-reports}. The servers check the permissions, and this agent supplies the instance's node and check delay. */
record ConfigReportEndpoints(LocalApi local) {

    void register(Routes routes) {
        routes.get(ConfigReport.PATH, "List which instances applied or rejected their configuration")
                .query(BLOCKING, "prefix=PREFIX key=KEY node=NODE service-id=ID redacted rejected unreported")
                .returns(InstanceReport[].class)
                .handler(AclGuard.delegating(this::list));
        routes.put(ConfigReport.PATH, "Report that an instance applied or rejected its configuration")
                .query(DATACENTER)
                .body(ConfigReport.class)
                .returns(boolean.class)
                .handler(AclGuard.delegating(this::put));
        routes.delete(ConfigReport.PATH, "Withdraw an instance's report on a prefix")
                .requiredQuery("service-id=ID")
                .query(DATACENTER, "prefix=PREFIX node=NODE")
                .returns(boolean.class)
                .handler(AclGuard.delegating(this::delete));
    }

    private Reply<Response> list(Request request) {
        CommonParameters common = local.parameters();
        common.rejectEnterprise(request);
        Parameters parameters = request.parameters();
        boolean isKey = parameters.has("key");
        if (isKey && parameters.has("prefix")) {
            throw new HttpError(400, "Pass either key or prefix, not both");
        }
        ReportListRequest query = new ReportListRequest(
                common.datacenter(request),
                parameters.text(isKey ? "key" : "prefix"),
                isKey,
                parameters.text("node"),
                parameters.text("service-id"),
                parameters.has("redacted"),
                parameters.has("rejected"),
                parameters.has("unreported"),
                common.options(request));
        return call(ConfigReportMethods.LIST, query, request)
                .map(found -> Response.json(JsonLists.encode(
                                Objects.requireNonNullElse(found.reports(), List.of()), InstanceReportCodec.INSTANCE))
                        .with(QueryMetaHeaders.headers(found.meta())))
                .otherwise(StatusMapping::quietIfUnsupported);
    }

    private Reply<Response> put(Request request) {
        ConfigReport report = JsonBody.strict(request, ConfigReportCodec.INSTANCE, JsonBody.DECODE_FAILED);
        return write(request, report.withShortReason(), false);
    }

    private Reply<Response> delete(Request request) {
        Parameters parameters = request.parameters();
        return write(
                request,
                new ConfigReport(
                        parameters.text("node"), parameters.text("service-id"), parameters.text("prefix"), 0, "", ""),
                true);
    }

    private Reply<Response> write(Request request, ConfigReport report, boolean withdraw) {
        CommonParameters common = local.parameters();
        common.rejectEnterprise(request);
        String datacenter = common.datacenter(request);
        boolean isRemote = !datacenter.isEmpty()
                && !datacenter.equals(local.cluster().api().datacenter());
        if (isRemote && report.node().isEmpty()) {
            throw new HttpError(400, "A report for another datacenter must name the instance's node");
        }
        ConfigReport located = report.node().isEmpty() ? report.onNode(local.nodeOf(report.serviceId())) : report;
        boolean isOwn = !withdraw
                && !isRemote
                && located.node().equalsIgnoreCase(local.node().name())
                && local.hasService(report.serviceId());
        ReportWrite write = new ReportWrite(
                datacenter,
                located.withCheckDelay(isOwn ? checkDelay(report.serviceId()) : null),
                withdraw,
                new WriteRequest(common.token(request)));
        String violation = write.violation();
        if (violation != null) {
            throw new HttpError(400, violation);
        }
        if (!isOwn) {
            return call(ConfigReportMethods.APPLY, write, request)
                    .map(outcome -> response(outcome, located))
                    .otherwise(StatusMapping::quietIfUnsupported);
        }
        return requireSyncedWarnings(request, write)
                .then(_ -> call(ConfigReportMethods.APPLY, write, request))
                .then(outcome -> outcome.equals(ReportWrite.UNKNOWN_INSTANCE)
                        ? writeAfterSync(request, write)
                        : Reply.of(response(outcome, located)))
                .otherwise(StatusMapping::quietIfUnsupported);
    }

    /**
     * A trial reads health from the catalog, which misses a warning if the agent has no token that may write it. Holding back
     * the canary's reports keeps such a trial from passing.
     */
    private Reply<Void> requireSyncedWarnings(Request request, ReportWrite write) {
        ConfigReport report = write.report();
        if (!report.isOnCandidate() || !report.status().equals(ConfigReport.APPLIED)) {
            return Reply.done();
        }
        List<String> warning = local.state().snapshot().checksOf(report.serviceId()).stream()
                .filter(check -> !check.check().isPassing() && !check.check().isCritical())
                .map(LocalCheck::id)
                .toList();
        if (warning.isEmpty()) {
            return Reply.done();
        }
        ReportListRequest query = new ReportListRequest(
                write.datacenter(),
                report.prefix(),
                false,
                report.node(),
                report.serviceId(),
                false,
                false,
                false,
                local.parameters().options(request));
        return call(ConfigReportMethods.LIST, query, request).then(found -> {
            for (InstanceReport listed : Objects.requireNonNullElse(found.reports(), List.<InstanceReport>of())) {
                InstanceChecks checks = listed.checks();
                if (checks != null && !checks.warning().containsAll(warning)) {
                    throw new HttpError(
                            503,
                            "A health check of the instance " + GoQuote.quote(report.serviceId())
                                    + " has a warning that is not in the catalog yet. If this persists, register the"
                                    + " instance again with a valid token.");
                }
            }
            return Reply.done();
        });
    }

    private Duration checkDelay(String serviceId) {
        return Probe.longestDelay(local.state().snapshot().checksOf(serviceId).stream()
                .map(check -> check.type().probe()));
    }

    /** An agent accepts a registration while it cannot reach the servers, so the catalog may not have it yet. */
    private Reply<Response> writeAfterSync(Request request, ReportWrite write) {
        String id = write.report().serviceId();
        return local.locally(request, permissions -> {
            LocalWrites.requireServiceWrite(
                    permissions, local.service(id).service().service());
            return local.registrar()
                    .sync()
                    .then(_ -> call(ConfigReportMethods.APPLY, write, request))
                    .map(outcome -> {
                        if (outcome.equals(ReportWrite.UNKNOWN_INSTANCE)) {
                            throw new HttpError(
                                    503,
                                    "The agent could not add the instance " + GoQuote.quote(id)
                                            + " to the catalog. Try again, and see the agent's log for the cause.");
                        }
                        return response(outcome, write.report());
                    });
        });
    }

    private <Q, R> Reply<R> call(Method<Q, R> method, Q call, Request request) {
        return local.cluster()
                .api()
                .praetorRouter()
                .call(method, call, local.parameters().caller(request))
                .map(RpcResponse::value);
    }

    private static Response response(String outcome, ConfigReport report) {
        String instance = GoQuote.quote(Excerpt.of(report.serviceId()));
        return switch (outcome) {
            // Not logged, because applications load their configuration before they register.
            case ReportWrite.UNKNOWN_INSTANCE ->
                Response.text(
                        404,
                        "Unknown service ID " + instance + " on node " + GoQuote.quote(Excerpt.of(report.node()))
                                + ". Register the instance first, and pass its ID, not the service name.");
            case ReportWrite.TOO_MANY ->
                throw new HttpError(
                        400,
                        "The instance " + instance + " has reached the limit of " + ConfigReport.MAX_PER_INSTANCE
                                + " prefixes. Withdraw the reports on those that it no longer follows.");
            case ReportWrite.FUTURE_INDEX ->
                throw new HttpError(
                        400,
                        "The cluster has not reached Index " + Long.toUnsignedString(report.index())
                                + ": pass the X-Consul-Index header of the response that had the keys");
            default -> Responses.of(outcome.equals(ReportWrite.WRITTEN));
        };
    }
}

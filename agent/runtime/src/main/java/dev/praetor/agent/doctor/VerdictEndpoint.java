package dev.praetor.agent.doctor;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.verdict.VerdictReport;
import dev.praetor.model.verdict.VerdictReportCodec;
import dev.praetor.model.wire.JsonWriter;
import java.util.List;
import java.util.function.Function;

/** {@code GET /v1/praetor/verdict}: the verdict of {@code status}, for clients that have no rules of their own. */
record VerdictEndpoint(Api api, Timers timers, AclGuard guard, Function<Request, Reply<List<Finding>>> doctor) {

    void register(Routes routes) {
        routes.get("/v1/praetor/verdict", "Sum up the health of a datacenter")
                .query(DATACENTER)
                .returns(VerdictReport.class)
                .handler(this::handle);
    }

    private Reply<Response> handle(Request request) {
        String datacenter = api.parameters().datacenter(request);
        Reply<List<Finding>> findings =
                datacenter.equals(api.datacenter()) ? doctor.apply(request) : Reply.of(List.of());
        return read(request, datacenter, findings, api, timers, guard)
                .map(result -> Response.json(JsonWriter.encode(result.report(), VerdictReportCodec.INSTANCE)));
    }

    static Reply<EvidenceReader.Result> read(
            Request request, String datacenter, Reply<List<Finding>> findings, Api api, Timers timers, AclGuard guard) {
        String token = api.parameters().token(request);
        // The servers do not tell an anonymous caller whether they hid anything.
        boolean mayBeFiltered = (token.isEmpty() || token.equals("anonymous"))
                && !guard.aclsDisabled()
                && api.settings().defaultAclPolicy().equals("deny");
        EvidenceReader reader =
                new EvidenceReader(api.router(), timers, api.parameters().caller(request), datacenter, token);
        return Reply.by(Thread::startVirtualThread, () -> reader.read(findings, mayBeFiltered))
                .then(result -> result);
    }
}

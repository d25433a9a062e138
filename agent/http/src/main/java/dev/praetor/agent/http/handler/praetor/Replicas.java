package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.replicas.CompareRequest;
import dev.praetor.model.replicas.ReplicaReport;
import dev.praetor.model.replicas.ReplicaReportCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.ReplicaMethods;

/** {@code /v1/praetor/replicas}: PUT compares the servers' states, and GET returns the last comparison. */
record Replicas(PraetorCalls calls) implements Handler {
    @Override
    public Reply<Response> handle(Request request) {
        Reply<ReplicaReport> report = request.method().equals("GET") ? last(request) : compare(request, 0);
        return report.map(value -> Response.json(JsonWriter.encode(value, ReplicaReportCodec.INSTANCE)));
    }

    private Reply<ReplicaReport> last(Request request) {
        DCSpecificRequest call = new DCSpecificRequest(
                calls.common().datacenter(request), null, QuerySourceCodec.ZERO, "", calls.options(request));
        return calls.call(ReplicaMethods.REPORT, call, request);
    }

    private Reply<ReplicaReport> compare(Request request, long minIndex) {
        CompareRequest call = new CompareRequest(
                calls.common().datacenter(request),
                minIndex,
                new WriteRequest(calls.common().token(request)));
        return calls.call(ReplicaMethods.COMPARE, call, request)
                .then(report -> report.status().equals(ReplicaReport.RUNNING)
                        ? compare(request, report.index())
                        : Reply.of(report));
    }
}

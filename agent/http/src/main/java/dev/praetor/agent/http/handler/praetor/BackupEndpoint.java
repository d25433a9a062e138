package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.JsonLists;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupStatusCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.BackupMethods;

/** {@code /v1/praetor/backup}: GET lists the status of each destination, and snapshot agents PUT theirs. */
record BackupEndpoint(PraetorCalls calls) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        return request.method().equals("PUT") ? report(request) : list(request);
    }

    Reply<Response> owner(Request request) {
        return calls.call(BackupMethods.OWNER, query(request), request)
                .map(owner -> Response.json(JsonWriter.encode(owner, Codecs.STRING)));
    }

    private DCSpecificRequest query(Request request) {
        return new DCSpecificRequest(
                calls.common().datacenter(request), null, QuerySourceCodec.ZERO, "", calls.options(request));
    }

    private Reply<Response> list(Request request) {
        return calls.call(BackupMethods.LIST, query(request), request)
                .map(reports -> Response.json(JsonLists.encode(
                        reports.stream()
                                .flatMap(report -> report.statuses().stream())
                                .toList(),
                        BackupStatusCodec.INSTANCE)));
    }

    private Reply<Response> report(Request request) {
        CommonParameters common = calls.common();
        common.rejectEnterprise(request);
        BackupReport report = JsonBody.strict(request, BackupReportCodec.INSTANCE, JsonBody.DECODE_FAILED);
        if (report.lockKey().isEmpty()) {
            throw new HttpError(400, "Must provide LockKey");
        }
        BackupReportRequest args =
                new BackupReportRequest(common.datacenter(request), report, new WriteRequest(common.token(request)));
        return calls.call(BackupMethods.REPORT, args, request).map(Responses::of);
    }
}

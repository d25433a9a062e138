package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.RecoveryConfirmationCodec;
import dev.praetor.model.recovery.RecoveryPlanCodec;
import dev.praetor.model.recovery.RecoveryRequest;
import dev.praetor.model.recovery.RecoveryResultCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RecoveryMethods;
import java.util.List;

/** {@code /v1/praetor/recover}: GET plans a recovery from lost quorum, and PUT starts it. */
record Recover(PraetorCalls calls) implements Handler {
    @Override
    public Reply<Response> handle(Request request) {
        Reply<byte[]> body = request.method().equals("GET") ? plan(request) : recover(request);
        return body.map(Response::json).otherwise(cause -> Reply.failed(PraetorCalls.withConflictStatus(cause)));
    }

    private Reply<byte[]> plan(Request request) {
        DCSpecificRequest call = new DCSpecificRequest(
                calls.common().datacenter(request), null, QuerySourceCodec.ZERO, "", calls.options(request));
        return calls.call(RecoveryMethods.PLAN, call, request)
                .map(plan -> JsonWriter.encode(plan, RecoveryPlanCodec.INSTANCE));
    }

    private Reply<byte[]> recover(Request request) {
        List<String> lost = JsonBody.strict(request, RecoveryConfirmationCodec.INSTANCE, JsonBody.DECODE_FAILED)
                .lost();
        RecoveryRequest call = new RecoveryRequest(
                calls.common().datacenter(request),
                lost,
                false,
                new WriteRequest(calls.common().token(request)));
        return calls.call(RecoveryMethods.RECOVER, call, request)
                .map(result -> JsonWriter.encode(result, RecoveryResultCodec.INSTANCE));
    }
}

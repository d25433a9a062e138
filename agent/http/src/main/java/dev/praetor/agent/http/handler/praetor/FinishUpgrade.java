package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.feature.FinishUpgradeRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.FeatureMethods;

/** {@code PUT /v1/praetor/finish-upgrade}: raises the cluster version to the newest. */
record FinishUpgrade(PraetorCalls calls) implements Handler {
    @Override
    public Reply<Response> handle(Request request) {
        FinishUpgradeRequest call = new FinishUpgradeRequest(
                calls.common().datacenter(request),
                new WriteRequest(calls.common().token(request)));
        return calls.call(FeatureMethods.FINISH_UPGRADE, call, request)
                .map(changed -> Response.json(JsonWriter.encode(changed, Codecs.BOOL)));
    }
}

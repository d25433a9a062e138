package dev.praetor.agent.http.handler.ui;

import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.JsonBody;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.mesh.ManualVirtualIpsRequest;
import dev.praetor.model.mesh.ManualVirtualIpsRequestCodec;
import dev.praetor.model.mesh.ManualVirtualIpsResponseCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.request.QuerySourceCodec;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.SidecarMethods;

/** {@code PUT /v1/internal/service-virtual-ip}: replaces a service's manual virtual IPs (http-api.md row 160). */
record ManualVirtualIps(Api api) implements Handler {

    @Override
    public Reply<Response> handle(Request request) {
        CommonParameters common = api.parameters();
        common.rejectEnterprise(request);
        ManualVirtualIpsRequest body =
                JsonBody.strict(request, ManualVirtualIpsRequestCodec.INSTANCE, JsonBody.DECODE_FAILED);
        String datacenter = body.target().datacenter();
        DCSpecificRequest target = new DCSpecificRequest(
                datacenter.isEmpty() ? common.datacenter(request) : datacenter,
                null,
                QuerySourceCodec.ZERO,
                "",
                new QueryOptionsBuilder().token(common.token(request)).build());
        return api.router()
                .call(
                        SidecarMethods.ASSIGN_MANUAL_VIRTUAL_IPS,
                        new ManualVirtualIpsRequest(body.service(), body.manualIps(), target),
                        common.caller(request))
                .map(response ->
                        Response.json(JsonWriter.encode(response.value(), ManualVirtualIpsResponseCodec.INSTANCE)));
    }
}

package dev.praetor.server.endpoint.event;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.event.EventFireRequest;
import dev.praetor.model.event.EventFireResponse;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.event.EventNames;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.events.EventBroadcast;

/** Broadcasts a user event to all agents in this datacenter. Does not require a leader (http-api.md row 94). */
public record InternalEventFire(EventBroadcast broadcast)
        implements ServiceMethod<EventFireRequest, EventFireResponse> {

    @Override
    public Reply<RpcResponse<EventFireResponse>> call(EventFireRequest request, Permissions permissions) {
        Bytes payload = request.payload();
        return broadcast
                .send(EventNames.USER_EVENT + request.name(), payload == null ? new byte[0] : payload.array())
                .map(sent -> Responses.unshared(new EventFireResponse(QueryMetaCodec.ZERO)));
    }
}

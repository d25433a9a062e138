package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryDeleteResponse;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;

/** Deletes a config entry. Succeeds even if it does not exist. */
public record ConfigEntryDelete(Proposals proposals)
        implements ServiceMethod<ConfigEntryRequest, ConfigEntryDeleteResponse> {

    @Override
    public Reply<RpcResponse<ConfigEntryDeleteResponse>> call(ConfigEntryRequest request, Permissions permissions) {
        ConfigEntry entry = request.entry();
        if (entry == null) {
            throw new RpcException("config entry is nil");
        }
        EntryPermissions.requireDelete(permissions, entry);
        boolean cas = request.op().equals(ConfigEntryRequest.DELETE_CAS);
        return new CheckedWrites(proposals.by(permissions))
                .delete(request.datacenter(), entry, cas, permissions)
                .map(deleted -> Responses.unshared(new ConfigEntryDeleteResponse(deleted)));
    }
}

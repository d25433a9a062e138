package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryDeleteResponse;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.server.auth.Permissions;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.route.RpcException;
import dev.praetor.server.route.RpcResponse;
import dev.praetor.server.route.ServiceMethod;

/** Deletes a config entry. Succeeds even if it does not exist. */
public final class ConfigEntryDelete implements ServiceMethod<ConfigEntryRequest, ConfigEntryDeleteResponse> {

    private final CheckedWrites writes;

    public ConfigEntryDelete(Proposals proposals) {
        this.writes = new CheckedWrites(proposals);
    }

    @Override
    public Reply<RpcResponse<ConfigEntryDeleteResponse>> call(ConfigEntryRequest request, Permissions rights) {
        ConfigEntry entry = request.entry();
        if (entry == null) {
            throw new RpcException("config entry is nil");
        }
        EntryPermissions.requireWrite(rights, entry);
        boolean cas = request.op().equals(ConfigEntryRequest.DELETE_CAS);
        return writes.delete(request.datacenter(), entry, cas, rights)
                .map(deleted -> Answers.own(new ConfigEntryDeleteResponse(deleted)));
    }
}

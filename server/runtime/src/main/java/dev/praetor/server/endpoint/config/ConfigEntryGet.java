package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryQuery;
import dev.praetor.model.config.ConfigEntryResponse;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.GetConfigEntry;

/** Reads one config entry. */
record ConfigEntryGet(Watches watches, StatusBarrier status)
        implements ServiceMethod<ConfigEntryQuery, ConfigEntryResponse> {

    @Override
    public Reply<RpcResponse<ConfigEntryResponse>> call(ConfigEntryQuery request, Permissions permissions) {
        EntryPermissions.requireRead(permissions, Kinds.require(request.kind()), request.name());
        return status.read(request, () -> read(request, permissions));
    }

    private Reply<RpcResponse<ConfigEntryResponse>> read(ConfigEntryQuery request, Permissions permissions) {
        return watches.read(
                        Read.row(new GetConfigEntry(request.kind(), request.name()), ConfigEntryResponse::new)
                                .authorizedFor(permissions),
                        request.options())
                .map(response -> {
                    ConfigEntry stored = response.value().entry();
                    if (stored != null) {
                        EntryPermissions.requireReadStored(permissions, stored, request.name());
                    }
                    return response;
                });
    }
}

package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.central.ServiceConfigRequest;
import dev.praetor.model.central.ServiceConfigResponse;
import dev.praetor.model.central.ServiceConfigResponseBuilder;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.config.ResolveServiceConfig;
import dev.praetor.state.config.Tracked;

/** Resolves the central configuration of a proxy or gateway. */
record ConfigEntryResolveServiceConfig(Watches watches, Proposals proposals)
        implements ServiceMethod<ServiceConfigRequest, ServiceConfigResponse> {

    @Override
    public Reply<RpcResponse<ServiceConfigResponse>> call(ServiceConfigRequest request, Permissions permissions) {
        return watches.read(
                        Read.listing(new ResolveServiceConfig(request), ConfigEntryResolveServiceConfig::response)
                                .authorizedFor(permissions),
                        request.options())
                .map(response -> {
                    StoredNames.requireRead(permissions, request.name(), proposals.state());
                    return response;
                });
    }

    private static ServiceConfigResponse response(Tracked<ServiceConfigResponse> resolved, QueryMeta meta) {
        return ServiceConfigResponseBuilder.from(resolved.value())
                .queryMeta(meta)
                .build();
    }
}

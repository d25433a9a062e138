package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.ProxySettingsValidator;

/** Writes a config entry. Returns true if it was written or an identical entry already exists. */
public record ConfigEntryApply(Proposals proposals, VirtualIpActivation virtualIps, ProxySettingsValidator validator)
        implements ServiceMethod<ConfigEntryRequest, Boolean> {

    @Override
    public Reply<RpcResponse<Boolean>> call(ConfigEntryRequest request, Permissions permissions) {
        if (request.entry() == null) {
            throw new RpcException("config entry is nil");
        }
        ConfigEntry entry = EntryHash.withHash(validate(request.entry()));
        EntryPermissions.requireWrite(permissions, entry);
        String error = SubmittedEntries.error(entry, proposals.state(), validator);
        if (error.isEmpty()) {
            error = DerivedWork.error(entry, proposals.state());
        }
        if (!error.isEmpty()) {
            throw new RpcException(error);
        }
        boolean cas = request.op().equals(ConfigEntryRequest.UPSERT_CAS);
        Reply<Boolean> written =
                new CheckedWrites(proposals.by(permissions)).upsert(request.datacenter(), entry, cas, permissions);
        return virtualIps
                .after(written, entry instanceof TerminatingGatewayConfigEntry)
                .map(Responses::unshared);
    }

    private static ConfigEntry validate(ConfigEntry entry) {
        try {
            return EntryRules.validate(entry);
        } catch (EntryException e) {
            throw new RpcException(e.message());
        }
    }
}

package dev.praetor.server.endpoint.mesh;

import dev.praetor.base.Lists;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.mesh.VirtualIps;

/** Returns a service's virtual IP, or an empty string. */
record VirtualIpForService(Consensus consensus) implements ServiceMethod<ServiceSpecificRequest, String> {

    @Override
    public Reply<RpcResponse<String>> call(ServiceSpecificRequest request, Permissions permissions) {
        Reply<Void> confirmed = consensus.mustConfirm(request.options()) ? consensus.readIndex() : Reply.done();
        return confirmed.map(_ -> Responses.unshared(address(request, permissions)));
    }

    private String address(ServiceSpecificRequest request, Permissions permissions) {
        ServiceVirtualIp row = VirtualIps.get(consensus.snapshot(), request.peerName(), request.serviceName());
        // The lookup ignores case, but ACL rules do not.
        return row != null
                        && AclFilters.canReadService(
                                permissions.authorizer(),
                                row.service().peer(),
                                row.service().serviceName().name())
                ? preferred(row, request)
                : "";
    }

    private static String preferred(ServiceVirtualIp row, ServiceSpecificRequest request) {
        return !row.ipv6().isEmpty() && Lists.orEmpty(request.serviceTags()).contains(ServiceVirtualIp.PREFER_IPV6)
                ? row.ipv6()
                : row.address();
    }
}

package dev.praetor.server.endpoint.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.ServiceName;
import dev.praetor.model.central.PeeredServiceName;
import dev.praetor.model.mesh.ManualVirtualIpsRequest;
import dev.praetor.model.mesh.ManualVirtualIpsResponse;
import dev.praetor.model.mesh.ServiceVirtualIp;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.mesh.VirtualIpStateModule;
import dev.praetor.state.mesh.VirtualIps;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;

/** Replaces a service's manual virtual IPs (http-api.md row 160). */
record AssignManualVirtualIps(Proposals proposals)
        implements ServiceMethod<ManualVirtualIpsRequest, ManualVirtualIpsResponse> {

    private static final int MAX_ADDRESSES = 8;

    @Override
    public Reply<RpcResponse<ManualVirtualIpsResponse>> call(ManualVirtualIpsRequest request, Permissions permissions) {
        List<String> addresses = request.manualIps() == null ? List.of() : request.manualIps();
        if (addresses.size() > MAX_ADDRESSES) {
            throw new RpcException(
                    "cannot associate more than " + MAX_ADDRESSES + " manual virtual IPs with the same service");
        }
        ServiceVirtualIp command = new ServiceVirtualIp(
                new PeeredServiceName(new ServiceName(request.service()), ""),
                Bytes.EMPTY,
                addresses.stream()
                        .map(AssignManualVirtualIps::canonical)
                        .distinct()
                        .sorted()
                        .toList(),
                new RaftIndex(0, 0));
        return enabled()
                .then(_ -> proposals.propose(VirtualIpStateModule.MANUAL_VIRTUAL_IPS, command, ""))
                .map(applied ->
                        Responses.unshared((ManualVirtualIpsResponse) Objects.requireNonNull(applied.result())));
    }

    /** The state machine compares addresses as text, so each must have one spelling before it enters the log. */
    private static String canonical(String address) {
        InetAddress parsed = GoAddress.parse(address);
        if (parsed == null) {
            throw new RpcException(GoQuote.quote(address) + " is not a valid "
                    + (address.contains(":") ? "IPv6" : "IPv4") + " address");
        }
        return GoAddress.text(parsed);
    }

    /** This request may be the first use of the mesh, for a service that has only a config entry. */
    private Reply<?> enabled() {
        return VirtualIps.isComplete(proposals.state())
                ? Reply.done()
                : proposals.propose(VirtualIpActivation.ENABLE, "");
    }
}

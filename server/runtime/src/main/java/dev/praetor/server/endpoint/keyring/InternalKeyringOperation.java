package dev.praetor.server.endpoint.keyring;

import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.KeyringResult;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.operator.KeyringRequest;
import dev.praetor.model.operator.KeyringRequestBuilder;
import dev.praetor.model.operator.KeyringResponse;
import dev.praetor.model.operator.KeyringResponses;
import dev.praetor.model.request.QueryMetaCodec;
import dev.praetor.protocol.InternalMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.route.DatacenterCalls;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a keyring operation on the WAN pool, then on the LAN pool, and then forwards it to every other datacenter
 * (wire-gossip.md section 9). Any server can handle it, even without a leader.
 *
 * @param datacenter the local datacenter
 */
public record InternalKeyringOperation(Pools pools, String datacenter, DatacenterCalls remoteDatacenters)
        implements ServiceMethod<KeyringRequest, KeyringResponses> {

    @Override
    public Reply<RpcResponse<KeyringResponses>> call(KeyringRequest request, Permissions permissions) {
        if (request.localOnly() && !request.operation().equals("list")) {
            return Reply.failed(new RpcException(
                    "argument error: LocalOnly can only be used for List operations, got " + request.operation()));
        }
        Pool wan = pools.wan();
        if (wan == null || request.forwarded() || request.localOnly()) {
            return runOnLan(request, List.of());
        }
        return run(wan, request)
                .then(response -> runOnLan(request, List.of(toResponse(response, true))))
                .then(localResponses -> forwardToOtherDatacenters(request, localResponses.value()));
    }

    private Reply<RpcResponse<KeyringResponses>> runOnLan(KeyringRequest request, List<KeyringResponse> before) {
        return run(pools.lan(), request).map(response -> {
            List<KeyringResponse> all = new ArrayList<>(before);
            all.add(toResponse(response, false));
            return Responses.unshared(new KeyringResponses(all, QueryMetaCodec.ZERO));
        });
    }

    /**
     * Calls the other datacenters in parallel. If one does not respond the request fails, although the others have
     * applied the operation.
     */
    private Reply<RpcResponse<KeyringResponses>> forwardToOtherDatacenters(
            KeyringRequest request, KeyringResponses localResponses) {
        List<Reply<RpcResponse<KeyringResponses>>> calls = remoteDatacenters.names().stream()
                .map(name -> remoteDatacenters.call(
                        name,
                        InternalMethods.KEYRING_OPERATION,
                        KeyringRequestBuilder.from(request)
                                .datacenter(name)
                                .forwarded(true)
                                .build()))
                .toList();
        Reply<List<KeyringResponse>> all = Reply.of(responsesOf(localResponses));
        for (Reply<RpcResponse<KeyringResponses>> next : calls) {
            all = all.then(before -> next.map(response -> {
                List<KeyringResponse> combined = new ArrayList<>(before);
                combined.addAll(responsesOf(response.value()));
                return combined;
            }));
        }
        return all.map(responses -> Responses.unshared(new KeyringResponses(responses, QueryMetaCodec.ZERO)));
    }

    private static List<KeyringResponse> responsesOf(KeyringResponses response) {
        return response.responses() == null ? List.of() : response.responses();
    }

    private static Reply<KeyringResult> run(Pool pool, KeyringRequest request) {
        int relayFactor = (int) Math.min(255, Math.max(0, request.relayFactor()));
        return switch (request.operation()) {
            case "list" -> pool.listKeys(relayFactor);
            case "install" -> pool.installKey(request.key(), relayFactor);
            case "use" -> pool.useKey(request.key(), relayFactor);
            case "remove" -> pool.removeKey(request.key(), relayFactor);
            default -> Reply.failed(new RpcException("Invalid keyring operation: " + request.operation()));
        };
    }

    private KeyringResponse toResponse(KeyringResult response, boolean wan) {
        return new KeyringResponse(
                wan,
                datacenter,
                "",
                response.messages(),
                response.keys(),
                response.primaryKeys(),
                response.members(),
                response.error(),
                "");
    }
}

package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryChainResponse;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.mesh.VirtualIpActivation;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.watch.Read;
import dev.praetor.state.chain.CompileChain;

/** Compiles a service's discovery chain. The first call initializes the CA, whose trust domain is part of every SNI. */
final class DiscoveryChainGet implements ServiceMethod<DiscoveryChainRequest, DiscoveryChainResponse> {

    private final ServerContext context;
    private final VirtualIpActivation virtualIps;

    DiscoveryChainGet(ServerContext context) {
        this.context = context;
        this.virtualIps = new VirtualIpActivation(context);
    }

    private record Result(CompileChain.Outcome outcome, QueryMeta meta) {}

    @Override
    public Reply<RpcResponse<DiscoveryChainResponse>> call(DiscoveryChainRequest request, Permissions permissions) {
        if (request.name().isEmpty()) {
            throw new RpcException("Must provide service name");
        }
        String datacenter =
                request.evaluateInDatacenter().isEmpty() ? context.datacenter() : request.evaluateInDatacenter();
        Read<?, ?, Result> read = Read.listing(
                        new CompileChain(request.name(), datacenter, request.overrides()),
                        (compiled, meta) -> new Result(compiled.value(), meta))
                .authorizedFor(permissions);
        return context.meshCa()
                .trustDomain()
                .then(_ -> virtualIps.ensure())
                .then(_ -> context.watches().read(read, request.options()))
                .map(response -> {
                    StoredNames.requireRead(
                            permissions, request.name(), context.proposals().state());
                    Result result = response.value();
                    if (result.outcome().chain() == null) {
                        throw new RpcException(result.outcome().error());
                    }
                    return new RpcResponse<>(
                            new DiscoveryChainResponse(result.outcome().chain(), result.meta()), response.encodings());
                });
    }
}

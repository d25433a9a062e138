package dev.praetor.protocol;

import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.chain.DiscoveryChainRequest;
import dev.praetor.model.chain.DiscoveryChainRequestCodec;
import dev.praetor.model.chain.DiscoveryChainResponse;
import dev.praetor.model.chain.DiscoveryChainResponseCodec;

/** The discovery chain RPC methods (wire-rpc.md section 5). */
public final class DiscoveryChainMethods {

    /** Compiles the chain of a service. */
    public static final Method<DiscoveryChainRequest, DiscoveryChainResponse> GET = new Method<>(
            "DiscoveryChain.Get",
            PermissionRules.of(require(Resource.SERVICE, Access.READ, DiscoveryChainRequest::name)),
            RateClass.READ,
            MethodMetrics.NONE.withTimer("discovery_chain.get"),
            Routing.read(),
            DiscoveryChainRequestCodec.INSTANCE,
            DiscoveryChainResponseCodec.INSTANCE);

    private DiscoveryChainMethods() {}
}

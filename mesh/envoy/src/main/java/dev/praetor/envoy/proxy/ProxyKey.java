package dev.praetor.envoy.proxy;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.gateway.ApiGateway;
import dev.praetor.envoy.gateway.Gateway;
import dev.praetor.envoy.gateway.IngressGateway;
import dev.praetor.envoy.gateway.MeshGateway;
import dev.praetor.envoy.gateway.TerminatingGateway;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.sidecar.Sidecar;

/** The key of a sidecar's or gateway's manifest, from which all of its resources are reached. */
public record ProxyKey(String node, String proxyId) implements Derived<Manifest> {
    @Override
    public Manifest compute(Reader reader) {
        Proxy proxy = reader.get(new Input.Registration(node, proxyId));
        return switch (proxy.kind()) {
            case Proxy.SIDECAR -> Sidecar.manifest(reader, node, proxy);
            case Proxy.API_GATEWAY -> Gateway.manifest(reader, proxy, ApiGateway::add);
            case Proxy.INGRESS_GATEWAY -> Gateway.manifest(reader, proxy, IngressGateway::add);
            case Proxy.MESH_GATEWAY -> Gateway.manifest(reader, proxy, MeshGateway::add);
            case Proxy.TERMINATING_GATEWAY -> TerminatingGateway.manifest(reader, proxy);
            default ->
                throw UnavailableException.failed("service " + GoQuote.quote(proxyId) + " has the kind "
                        + GoQuote.quote(proxy.kind()) + ", so it is neither a sidecar proxy nor a gateway");
        };
    }
}

package dev.praetor.agent.xds;

import dev.praetor.agent.local.LocalProxies;
import dev.praetor.agent.local.LocalProxy;
import dev.praetor.mesh.graph.Watch;
import dev.praetor.mesh.source.Registration;
import dev.praetor.mesh.source.Registrations;
import java.util.Optional;
import java.util.function.Consumer;

/** The proxies that are registered with this agent. A proxy appears once its central configuration is merged. */
record LocalRegistrations(String ownNode, LocalProxies proxies) implements Registrations {

    @Override
    public Watch watch(String node, String proxyId, Consumer<Optional<Registration>> listener) {
        if (!node.equalsIgnoreCase(ownNode)) {
            listener.accept(Optional.empty());
            return Watch.NONE;
        }
        return proxies.watch(
                proxyId,
                found -> listener.accept(found.filter(LocalProxy::complete)
                        .map(proxy -> new Registration(proxy.service(), proxy.token(), proxy.checkPaths()))))::close;
    }
}

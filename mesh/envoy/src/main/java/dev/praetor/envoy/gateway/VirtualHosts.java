package dev.praetor.envoy.gateway;

import dev.praetor.envoy.outbound.ChainRoutes;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Encoded;
import dev.praetor.envoy.type.Message;
import java.util.List;

/** A route configuration whose virtual hosts are encoded separately, so that a change affects only one of them. */
record VirtualHosts(String name, List<Derived<Encoded>> hosts) implements ResourceKey {
    static final String HOST_TYPE = "envoy.config.route.v3.VirtualHost";
    static final String ROUTE_TYPE = "envoy.config.route.v3.Route";

    /** Returns a virtual host without routes. */
    static Message host(String name, List<String> domains) {
        return Message.of("name", name).with("domains", domains);
    }

    @Override
    public ResourceType type() {
        return ResourceType.ROUTE;
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(
                this,
                ChainRoutes.validation(reader)
                        .with("virtual_hosts", hosts.stream().map(reader::get).toList()));
    }
}

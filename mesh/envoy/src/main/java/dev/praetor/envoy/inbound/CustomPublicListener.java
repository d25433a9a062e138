package dev.praetor.envoy.inbound;

import dev.praetor.envoy.common.FilterChains;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;

/** The user's own public listener. Each of its filter chains gets mutual TLS and intentions, whatever it specifies. */
record CustomPublicListener(Message listener, InboundSecurity security) implements ResourceKey {
    @Override
    public ResourceType type() {
        return ResourceType.LISTENER;
    }

    @Override
    public String name() {
        return listener.string("name");
    }

    @Override
    public Resource compute(Reader reader) {
        return Resource.of(this, FilterChains.map(listener, security.read(reader)));
    }
}

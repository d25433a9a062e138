package dev.praetor.envoy.inbound;

import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;

/** A finished listener, whose version names the intentions that it enforces. */
public record EnforcingListener(ResourceKey listener, Key<String> policy) implements ResourceKey {
    @Override
    public ResourceType type() {
        return ResourceType.LISTENER;
    }

    @Override
    public String name() {
        return listener.name();
    }

    @Override
    public Resource compute(Reader reader) {
        // Computed inline, because no other key reads the listener.
        return listener.compute(reader).enforcing(reader.get(policy));
    }
}

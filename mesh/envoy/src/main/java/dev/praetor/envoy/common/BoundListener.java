package dev.praetor.envoy.common;

import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceKey;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.type.Message;

/** A listener that consists of a proxy's own name and address and a body that proxies share. */
public record BoundListener(String name, Message address, Derived<ListenerBody> body) implements ResourceKey {

    /** Returns a listener on a TCP port with the name {@code PREFIX:HOST:PORT}. */
    public static BoundListener onPort(String prefix, String host, int port, Derived<ListenerBody> body) {
        return new BoundListener(prefix + ":" + host + ":" + port, Addresses.socket(host, port), body);
    }

    @Override
    public ResourceType type() {
        return ResourceType.LISTENER;
    }

    @Override
    public Resource compute(Reader reader) {
        // In an update, Envoy would also reject the other listeners.
        if (address.get("socket_address.port_value") instanceof Integer port) {
            Addresses.requirePort("the port", port);
            Addresses.requireIp("the address", address.string("socket_address.address"));
        }
        return Resource.listener(this, address, reader.get(body));
    }
}

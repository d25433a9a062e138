package dev.praetor.agent.config;

import java.net.InetAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The name and address that an agent has used before. They outlast changes to its machine. Methods may block. */
public interface PreviousIdentity {

    /** Derives both from the settings and the machine alone, as Consul does. */
    PreviousIdentity NONE = new PreviousIdentity() {};

    /** Returns the last advertise address, or null. It decides among several detected addresses. */
    default @Nullable InetAddress address(Settings settings) {
        return null;
    }

    /**
     * Returns the node name to use.
     *
     * @param requested {@code node_name}, or else the host name
     */
    default String nodeName(String requested, Settings settings, NetworkConfig network, Consumer<String> warnings) {
        return requested;
    }
}

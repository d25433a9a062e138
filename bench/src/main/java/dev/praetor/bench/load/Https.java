package dev.praetor.bench.load;

import java.net.InetSocketAddress;

/**
 * The HTTPS port of an agent.
 *
 * @param files the certificates that clients need
 */
public record Https(InetSocketAddress address, HttpsFiles files) {

    /** Whether an agent has an HTTPS port, and whether it requires client certificates. */
    public enum Access {
        NONE,
        EVERYBODY,
        CLIENTS_WITH_CERTIFICATES
    }
}

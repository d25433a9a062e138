package dev.praetor.base.metrics;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The destination of a {@link LineSink}. */
public sealed interface SinkAddress {

    /** The longest path that fits in a Unix socket address. */
    int MAX_PATH_BYTES = 107;

    /** A host and port. */
    record Network(String host, int port) implements SinkAddress {}

    /** A Unix datagram socket. */
    record SocketFile(String path) implements SinkAddress {}

    /**
     * Parses {@code host:port}. An empty host means this machine. The host is not resolved, because its name may exist
     * only where the agent runs.
     *
     * @throws IllegalArgumentException with the reason, if no metric could ever arrive there
     */
    static Network network(String address) {
        if (address.contains("/")) {
            throw new IllegalArgumentException("it has a scheme or path");
        }
        GoHostPort parts;
        try {
            parts = GoHostPort.split(address);
        } catch (GoParseException malformed) {
            throw new IllegalArgumentException("it is not a host and a port", malformed);
        }
        int port = parts.port().matches("[0-9]{1,5}") ? Integer.parseInt(parts.port()) : 0;
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("its port is not a number from 1 to 65535");
        }
        if (!parts.host().matches("[\\w.:%-]*")) {
            throw new IllegalArgumentException("its host is not a name or an IP address");
        }
        return new Network(parts.host().isEmpty() ? "127.0.0.1" : parts.host(), port);
    }

    /** Like {@link #network}, but also accepts {@code unix://PATH} and {@code unixgram://PATH}. */
    static SinkAddress networkOrSocketFile(String address) {
        for (String scheme : List.of("unix://", "unixgram://")) {
            if (address.startsWith(scheme)) {
                String path = address.substring(scheme.length());
                if (path.isEmpty() || path.getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
                    throw new IllegalArgumentException("its path must have 1 to " + MAX_PATH_BYTES + " bytes");
                }
                return new SocketFile(path);
            }
        }
        return network(address);
    }
}

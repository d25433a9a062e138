package dev.praetor.base.socket;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import java.io.IOException;

/** An address to dial, as Go writes it: {@code host:port} or {@code [v6]:port}. */
public record HostPort(String host, int port) {

    private static final int MAX_PORT = 65_535;

    /**
     * Parses an address.
     *
     * @throws IOException with Go's message if it is invalid
     */
    public static HostPort parse(String address) throws IOException {
        GoHostPort parts;
        try {
            parts = GoHostPort.split(address);
        } catch (GoParseException cause) {
            throw new IOException("dial tcp: " + cause.getMessage(), cause);
        }
        String port = parts.port();
        try {
            int number = Integer.parseInt(port);
            if (number >= 0 && number <= MAX_PORT) {
                return new HostPort(parts.host(), number);
            }
            throw new IOException("dial tcp: address " + port + ": invalid port");
        } catch (NumberFormatException cause) {
            throw new IOException("dial tcp: lookup tcp/" + port + ": unknown port", cause);
        }
    }
}

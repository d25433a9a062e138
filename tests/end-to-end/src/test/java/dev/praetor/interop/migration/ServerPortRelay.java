package dev.praetor.interop.migration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Proxies a Consul server's RPC and Raft port, so that a test can act before a message arrives. Thread-safe.
 * A connection ends when either side closes it.
 */
final class ServerPortRelay implements AutoCloseable {
    private static final String ADVERTISED = "127.0.0.1";
    private static final String HIDDEN = "127.0.0.2";

    private final ServerSocket listener;
    private volatile Runnable beforeDelivery = () -> {};

    /** Takes the address of a stopped server, which listens behind the relay from its next start. */
    ServerPortRelay(Machine server) throws IOException {
        server.configure("""
            bind_addr = "%1$s"
            advertise_addr = "%2$s"
            serf_lan = "%2$s"
            serf_wan = "%2$s"
            """.formatted(HIDDEN, ADVERTISED));
        listener = new ServerSocket(server.port("server"), 0, InetAddress.ofLiteral(ADVERTISED));
        Relays.serve(listener, this::relay);
    }

    /** Sets an action that runs to completion before any bytes go to the server, on the connection's thread. */
    void beforeDelivery(Runnable action) {
        beforeDelivery = action;
    }

    private void relay(Socket caller) {
        Relays.relay(
                caller, InetAddress.ofLiteral(HIDDEN), listener.getLocalPort(), () -> beforeDelivery.run(), () -> {});
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

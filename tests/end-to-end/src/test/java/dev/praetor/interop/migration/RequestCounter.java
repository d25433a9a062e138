package dev.praetor.interop.migration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Proxies one of an agent's TCP ports for one program, and counts its requests. Thread-safe.
 *
 * <p>A request starts when the program sends its first bytes after connecting or after receiving some. That count is
 * exact for HTTP/1.1. For gRPC and DNS it counts round trips, which a busy loop multiplies just as well.
 */
final class RequestCounter implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicInteger requests = new AtomicInteger();
    private final int agentPort;

    RequestCounter(int agentPort) throws IOException {
        this.agentPort = agentPort;
        Relays.serve(listener, this::relay);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns the number of requests since the last call. */
    int reset() {
        return requests.getAndSet(0);
    }

    private void relay(Socket program) {
        AtomicBoolean responded = new AtomicBoolean(true);
        Runnable count = () -> {
            if (responded.getAndSet(false)) {
                requests.incrementAndGet();
            }
        };
        Relays.relay(program, InetAddress.getLoopbackAddress(), agentPort, count, () -> responded.set(true));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

package dev.praetor.rpc.client;

import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.call.Headers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** Finds out whether a server port has {@code verify_incoming}, which closes connections that do not start TLS. */
public final class PlaintextProbe {
    /** How long a server gets to close the connection before it can know that the call has no TLS. */
    private static final Duration SILENCE = Duration.ofMillis(250);

    private PlaintextProbe() {}

    /**
     * Sends {@code Status.Ping}, which carries no data and needs no token. Blocks.
     *
     * @param source {@code bind_addr}
     * @return true if the server responds, and false if it closes the connection after the call
     * @throws IOException if the server is unreachable or silent, or closes the connection before the call
     */
    public static boolean isAccepted(InetAddress source, InetSocketAddress server) throws IOException {
        return isAccepted(source, server, SILENCE);
    }

    static boolean isAccepted(InetAddress source, InetSocketAddress server, Duration silence) throws IOException {
        ByteArrayOutputStream ping = new ByteArrayOutputStream();
        ping.write(PortProtocol.SINGLE.code());
        ping.writeBytes(Headers.request("Status.Ping", 0));
        ping.writeBytes(Headers.emptyMap());
        int timeoutMillis = (int) Dialer.TIMEOUT.toMillis();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            if (!source.isAnyLocalAddress()) {
                socket.bind(new InetSocketAddress(source, 0));
            }
            socket.connect(server, timeoutMillis);
            requireOpen(socket, silence);
            socket.setSoTimeout(timeoutMillis);
            try {
                ping.writeTo(socket.getOutputStream());
                // Closing with unread bytes would reset the connection, which the server logs as an error.
                return socket.getInputStream().read(new byte[1024]) > 0;
            } catch (SocketException reset) {
                return false;
            }
        }
    }

    /** A server at its connection limit, or a proxy without a backend, closes every connection at once. */
    private static void requireOpen(Socket socket, Duration silence) throws IOException {
        socket.setSoTimeout((int) silence.toMillis());
        try {
            socket.getInputStream().read();
        } catch (SocketTimeoutException stillOpen) {
            return;
        }
        throw new IOException("the server did not wait for a call; it may be at limits.rpc_max_conns_per_client");
    }
}

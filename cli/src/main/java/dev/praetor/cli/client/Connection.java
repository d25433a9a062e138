package dev.praetor.cli.client;

import dev.praetor.base.go.GoHosts;
import dev.praetor.base.proxy.ProxyException;
import dev.praetor.base.tls.TlsFailure;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** An open connection to the agent. Not thread-safe. */
record Connection(Closeable socket, InputStream in, OutputStream out) implements Closeable {

    /** Connects to a Unix domain socket. */
    static Connection openUnix(String path) throws ClientException {
        SocketChannel channel = null;
        try {
            channel = SocketChannel.open(StandardProtocolFamily.UNIX);
            channel.connect(UnixDomainSocketAddress.of(path));
            return new Connection(channel, Channels.newInputStream(channel), Channels.newOutputStream(channel));
        } catch (IOException e) {
            closeQuietly(channel);
            throw new ClientException("dial unix " + path + ": connect: " + cause(e));
        }
    }

    /**
     * Connects to the first reachable address of a host.
     *
     * @param host a name or an IP address without brackets; empty for loopback
     * @throws ClientException with Go's wording: {@code dial tcp 127.0.0.1:8500: connect: connection refused}
     */
    static Socket dial(String host, int port) throws ClientException {
        InetAddress[] candidates;
        try {
            candidates = host.isEmpty() ? new InetAddress[] {InetAddress.getLoopbackAddress()} : GoHosts.lookup(host);
        } catch (UnknownHostException e) {
            throw new ClientException("dial tcp: " + e.getMessage());
        }
        String failure = "";
        for (InetAddress candidate : candidates) {
            // Skip the JDK's proxy selection, which ignores the environment variables and reads a file.
            Socket socket = new Socket(Proxy.NO_PROXY);
            try {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(candidate, port));
                return socket;
            } catch (IOException e) {
                closeQuietly(socket);
                if (failure.isEmpty()) {
                    failure = "dial tcp " + (host.isEmpty() ? "" : formatAddress(candidate)) + ":" + port
                            + ": connect: " + cause(e);
                }
            }
        }
        throw new ClientException(failure);
    }

    /** Prepares a connected socket for use, for example with a TLS handshake or a proxy tunnel. */
    @FunctionalInterface
    interface Handshake {
        /** Returns the socket to use from now on. */
        Socket apply(Socket socket) throws IOException, ClientException;
    }

    /** Runs {@code handshake} on the socket, and closes the socket if it fails. */
    static Connection establish(Socket socket, Handshake handshake) throws ClientException, HandshakeClosedException {
        String endpoints = formatAddress(socket.getLocalAddress()) + ":" + socket.getLocalPort() + "->"
                + formatAddress(socket.getInetAddress()) + ":" + socket.getPort();
        try {
            Socket prepared = handshake.apply(socket);
            return new Connection(prepared, prepared.getInputStream(), prepared.getOutputStream());
        } catch (ClientException | HandshakeClosedException e) {
            closeQuietly(socket);
            throw e;
        } catch (SSLException e) {
            closeQuietly(socket);
            throw new ClientException(TlsFailure.describeHttp(e));
        } catch (ProxyException e) {
            closeQuietly(socket);
            throw new ClientException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            closeQuietly(socket);
            throw new ClientException(
                    String.valueOf(e.getMessage()).contains("Broken pipe")
                            ? "write tcp " + endpoints + ": write: broken pipe"
                            : "read tcp " + endpoints + ": read: connection reset by peer");
        }
    }

    private static String formatAddress(InetAddress address) {
        String text = address.getHostAddress();
        if (text.indexOf(':') < 0) {
            return text;
        }
        return "[" + (address.isLoopbackAddress() ? "::1" : text) + "]";
    }

    private static String cause(IOException e) {
        String text = String.valueOf(e.getMessage());
        if (text.contains("Connection refused")) {
            return "connection refused";
        }
        if (text.contains("No such file")) {
            return "no such file or directory";
        }
        if (text.contains("Permission denied")) {
            return "permission denied";
        }
        if (e instanceof NoRouteToHostException) {
            return "no route to host";
        }
        if (e instanceof ConnectException && text.contains("timed out")) {
            return "connection timed out";
        }
        return text;
    }

    private static void closeQuietly(@Nullable Closeable closeable) {
        if (closeable == null) {
            return;
        }
        try {
            closeable.close();
        } catch (IOException e) {
            // The caller reports the original failure, if any.
        }
    }

    @Override
    public void close() {
        closeQuietly(socket);
    }
}

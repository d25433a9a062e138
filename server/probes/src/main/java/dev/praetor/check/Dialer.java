package dev.praetor.check;

import dev.praetor.base.http.Connector;
import dev.praetor.base.http.WebConnection;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.socket.AddressFilter;
import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.Dial;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.socket.Lookup;
import dev.praetor.base.tls.CertificateRejectedException;
import dev.praetor.base.tls.ServerName;
import dev.praetor.base.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Opens every network connection of a check, and reports failures with Go's error messages. Thread-safe.
 *
 * @param tls called for each TLS connection
 * @param proxies selects the HTTP requests that use a proxy
 * @param onUntrusted runs when a handshake fails because no trusted CA signed the target's certificate
 */
public record Dialer(Supplier<CheckTls> tls, ProxySettings proxies, AddressFilter filter, Runnable onUntrusted) {

    /** Connects to any address, without a proxy or a client certificate. */
    public static final Dialer PLAIN = restrictedTo(AddressFilter.ALLOW_ALL);

    /** Creates a dialer that connects to any address. */
    public Dialer(Supplier<CheckTls> tls, ProxySettings proxies) {
        this(tls, proxies, AddressFilter.ALLOW_ALL, () -> {});
    }

    /** Returns a dialer that connects only to allowed addresses, without a proxy or a client certificate. */
    public static Dialer restrictedTo(AddressFilter filter) {
        return restrictedTo(filter, () -> {});
    }

    /**
     * Like {@link #restrictedTo(AddressFilter)}.
     *
     * @param onRefusal runs when this side refuses a connection, because of the filter or an untrusted CA
     */
    public static Dialer restrictedTo(AddressFilter filter, Runnable onRefusal) {
        AddressFilter observed = addresses -> {
            try {
                return filter.allowed(addresses);
            } catch (IOException refusal) {
                onRefusal.run();
                throw refusal;
            }
        };
        return new Dialer(() -> CheckTls.PLAIN, ProxySettings.NONE, observed, onRefusal);
    }

    /** Returns Go's message for a failed connection or handshake. */
    static String describe(IOException failure) {
        return failure instanceof SSLException tls ? TlsFailure.describe(tls) : String.valueOf(failure.getMessage());
    }

    /** Returns the target's allowed addresses; at least one. */
    List<InetSocketAddress> resolve(HostPort target, Deadline deadline) throws IOException {
        return filter.allowed(List.of(Lookup.resolve(target, deadline)));
    }

    /** Opens a TCP connection, which the deadline closes. */
    Socket connect(HostPort target, Deadline deadline) throws IOException {
        return Dial.firstReachable(target.host(), resolve(target, deadline), 0, deadline);
    }

    /** Connects to a Unix domain socket, unless addresses are restricted: no address range can allow a file. */
    WebConnection.Streams connectUnix(String path, Deadline deadline) throws IOException {
        if (!filter.isUnrestricted()) {
            throw new IOException("dial unix " + path + ": only an agent's own checks can use a Unix socket");
        }
        return Connector.openUnix(path, deadline).streams();
    }

    /** Performs a TLS handshake for HTTP/2, using the check's TLS settings. */
    SSLSocket secureHttp2(Socket socket, HostPort target, Probe probe, Deadline deadline) throws IOException {
        return secure(socket, probe.serverName(target), probe.tlsSkipVerify(), deadline, "h2");
    }

    /**
     * Performs a TLS handshake.
     *
     * @param serverName the name to send with SNI and to verify
     * @param skipVerify whether to accept any certificate
     * @param protocols the ALPN protocols; empty for HTTP/1 and plain TCP
     * @throws SSLException if either side rejects the other's certificate; format it with {@link #describe}
     */
    SSLSocket secure(Socket socket, String serverName, boolean skipVerify, Deadline deadline, String... protocols)
            throws IOException {
        // The handshake sends many small messages, whereas a plaintext request is a single write.
        socket.setTcpNoDelay(true);
        SSLSocket tlsSocket = deadline.guardWrapper(tls.get().wrap(socket, serverName, skipVerify));
        SSLParameters parameters = tlsSocket.getSSLParameters();
        ServerName.configure(parameters, serverName, !skipVerify);
        parameters.setApplicationProtocols(protocols);
        tlsSocket.setSSLParameters(parameters);
        try {
            tlsSocket.startHandshake();
        } catch (IOException cause) {
            if (deadline.isExpired()) {
                throw new IOException("i/o timeout", cause);
            }
            if (CertificateRejectedException.isUntrusted(cause)) {
                onUntrusted.run();
            }
            throw cause;
        }
        if (deadline.isExpired() || !tlsSocket.getSession().isValid()) {
            // Closing a socket during the handshake does not always make the handshake fail.
            throw new IOException("i/o timeout");
        }
        return tlsSocket;
    }
}

package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.socket.HostPort;
import dev.praetor.base.tls.ServerName;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Performs TLS handshakes for checks and reports failures with Go's error messages. Stateless. */
final class Dialer {

    private Dialer() {}

    /** Performs a TLS handshake for HTTP/2, using the check's TLS settings. */
    static SSLSocket secureHttp2(Socket socket, HostPort target, Probe probe, CheckTls tls, Deadline deadline)
            throws IOException {
        String name = probe.tlsServerName().isEmpty() ? target.host() : probe.tlsServerName();
        return secure(socket, name, probe.tlsSkipVerify(), tls, deadline, "h2");
    }

    /**
     * Performs a TLS handshake.
     *
     * @param serverName the name to send with SNI and to verify
     * @param skipVerify whether to accept any certificate
     * @param tls the client certificate and trusted CAs
     * @param protocols the ALPN protocols; empty for HTTP/1 and plain TCP
     * @throws SSLException if either side rejects the other's certificate; format it with
     *     {@link dev.praetor.base.tls.TlsFailure}
     */
    static SSLSocket secure(
            Socket socket, String serverName, boolean skipVerify, CheckTls tls, Deadline deadline, String... protocols)
            throws IOException {
        // The handshake sends many small messages, whereas a plaintext request is a single write.
        socket.setTcpNoDelay(true);
        SSLSocket tlsSocket = deadline.guardWrapper(tls.wrap(socket, serverName, skipVerify));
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
            throw cause;
        }
        if (deadline.isExpired() || !tlsSocket.getSession().isValid()) {
            // Closing a socket during the handshake does not always make the handshake fail.
            throw new IOException("i/o timeout");
        }
        return tlsSocket;
    }
}

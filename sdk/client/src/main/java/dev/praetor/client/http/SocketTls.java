package dev.praetor.client.http;

import dev.praetor.client.tls.ServerNameTrust;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * TLS to a host with an underscore in its name. The JDK verifies the certificate chain, but its hostname check rejects
 * every such name, so the name is checked here (RFC 9525).
 */
final class SocketTls {

    private SocketTls() {}

    /** Performs the handshake on a connected socket. */
    static Socket secure(Socket plain, String host, TransportSettings settings) throws IOException {
        try {
            SSLContext context = settings.tls() == null ? SSLContext.getDefault() : settings.tls();
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
            socket.startHandshake();
            if (settings.verifiesHost()) {
                ServerNameTrust.checkName((X509Certificate) socket.getSession().getPeerCertificates()[0], host);
            }
            return socket;
        } catch (GeneralSecurityException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }
}

package dev.praetor.client.http;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * TLS to a host with an underscore in its name. The JDK verifies the certificate chain, but its hostname check rejects
 * every such name, so the name is checked here (RFC 9525).
 */
final class SocketTls {

    private static final Integer DNS_NAME = 2;

    private SocketTls() {}

    /**
     * Performs the handshake on a connected socket.
     *
     * @param tls null for the JVM's default context
     */
    static Socket secure(Socket plain, String host, @Nullable SSLContext tls) throws IOException {
        try {
            SSLContext context = tls == null ? SSLContext.getDefault() : tls;
            SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
            socket.startHandshake();
            X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names == null
                    || names.stream()
                            .noneMatch(name -> DNS_NAME.equals(name.get(0)) && matches((String) name.get(1), host))) {
                throw new SSLPeerUnverifiedException("the server's certificate is not valid for " + host);
            }
            return socket;
        } catch (GeneralSecurityException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    /** A wildcard stands for exactly the first label. */
    static boolean matches(String pattern, String host) {
        int dot = host.indexOf('.');
        return pattern.equalsIgnoreCase(host) || dot > 0 && pattern.equalsIgnoreCase("*" + host.substring(dot));
    }
}

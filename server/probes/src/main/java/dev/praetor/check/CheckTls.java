package dev.praetor.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TrustAll;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The client certificate and trusted CAs for TLS checks (config.md section 5, {@code enable_agent_tls_for_checks}).
 * Thread-safe.
 *
 * <p>Each connection gets its own TLS context, which prevents session resumption. Only a full handshake reveals that
 * the server's certificate has expired.
 */
public final class CheckTls {

    /** Presents no certificate and trusts the system's CAs. */
    public static final CheckTls PLAIN = new CheckTls(null, List.of(), List.of());

    private final @Nullable Identity identity;
    private final List<X509Certificate> trusted;
    private final String[] protocols;

    /** Initialized lazily, because loading the system CAs is slow. */
    @GuardedBy("this")
    private @Nullable ServerTrust serverTrust;

    private CheckTls(@Nullable Identity identity, List<X509Certificate> trusted, List<String> protocols) {
        this.identity = identity;
        this.trusted = List.copyOf(trusted);
        this.protocols = protocols.toArray(new String[0]);
    }

    /**
     * Creates the TLS settings for checks.
     *
     * @param identity the client certificate; {@code null} for none
     * @param trusted the CAs; empty to use the system's
     * @param protocols the enabled TLS versions, by their JDK names
     */
    public static CheckTls of(@Nullable Identity identity, List<X509Certificate> trusted, List<String> protocols) {
        return new CheckTls(identity, trusted, protocols);
    }

    /**
     * Wraps a socket in TLS. The caller starts the handshake.
     *
     * @param skipVerify whether to accept any certificate
     */
    SSLSocket wrap(Socket socket, String serverName, boolean skipVerify) throws IOException {
        SSLSocket tlsSocket = (SSLSocket)
                context(skipVerify).getSocketFactory().createSocket(socket, serverName, socket.getPort(), true);
        if (protocols.length > 0) {
            tlsSocket.setEnabledProtocols(protocols);
        }
        return tlsSocket;
    }

    private SSLContext context(boolean skipVerify) throws IOException {
        try {
            return TlsContexts.with(identity, skipVerify ? new TrustAll() : serverTrust());
        } catch (TlsException cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private synchronized ServerTrust serverTrust() throws TlsException {
        if (serverTrust == null) {
            serverTrust = ServerTrust.of(
                    trusted.isEmpty() ? SystemCas.of(System.getenv()).load() : trusted);
        }
        return serverTrust;
    }
}

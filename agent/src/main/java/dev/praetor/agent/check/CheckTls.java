package dev.praetor.agent.check;

import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.SystemAuthorities;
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
 * The certificate that checks present over TLS and the authorities that they trust (config.md section 5, {@code enable_agent_tls_for_checks}). Thread-safe.
 *
 * <p>Each connection has a TLS context of its own, and so no session to resume: only a whole handshake shows the server's certificate, which may have expired
 * since the last one.
 */
public final class CheckTls {

    /** Presents no certificate and trusts the CAs of the system and the JDK. */
    public static final CheckTls PLAIN = new CheckTls(null, List.of(), List.of());

    private final @Nullable Identity identity;
    private final List<X509Certificate> trusted;
    private final String[] protocols;

    /** Made when it is first needed, under this object's lock, because loading the system's CAs is slow. */
    private @Nullable ServerTrust verifying;

    private CheckTls(@Nullable Identity identity, List<X509Certificate> trusted, List<String> protocols) {
        this.identity = identity;
        this.trusted = List.copyOf(trusted);
        this.protocols = protocols.toArray(new String[0]);
    }

    /**
     * Makes it.
     *
     * @param identity presented to servers that ask for a certificate; {@code null} for none
     * @param trusted the CAs; empty for those of the system and the JDK
     * @param protocols the JDK's names of the versions that are spoken
     */
    public static CheckTls of(@Nullable Identity identity, List<X509Certificate> trusted, List<String> protocols) {
        return new CheckTls(identity, trusted, protocols);
    }

    /**
     * A TLS socket over a connection; the handshake is left to the caller.
     *
     * @param skipVerify whether any certificate will do
     */
    SSLSocket over(Socket socket, String serverName, boolean skipVerify) throws IOException {
        SSLSocket secured = (SSLSocket)
                context(skipVerify).getSocketFactory().createSocket(socket, serverName, socket.getPort(), true);
        if (protocols.length > 0) {
            secured.setEnabledProtocols(protocols);
        }
        return secured;
    }

    private SSLContext context(boolean skipVerify) throws IOException {
        try {
            return TlsContexts.with(identity, skipVerify ? new TrustAll() : verifying());
        } catch (TlsException cause) {
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private synchronized ServerTrust verifying() throws TlsException {
        if (verifying == null) {
            verifying = ServerTrust.of(
                    trusted.isEmpty() ? SystemAuthorities.of(System.getenv()).loadWithJdk() : trusted);
        }
        return verifying;
    }
}

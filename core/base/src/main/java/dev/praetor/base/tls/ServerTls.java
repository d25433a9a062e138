package dev.praetor.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A listener's TLS configuration: its certificate, versions, cipher suites, curves and client verification. Immutable.
 *
 * <p>As in Consul, a listener may have no certificate, in which case every handshake fails.
 */
public final class ServerTls {

    /** The ALPN protocols of listeners. */
    public static final String HTTP_1 = "http/1.1";

    public static final String HTTP_2 = "h2";

    private final @Nullable ListenerTls listener;
    private final List<String> protocols;

    private ServerTls(@Nullable ListenerTls listener, List<String> protocols) {
        this.protocols = protocols;
        this.listener = listener;
    }

    /** Creates a configuration for HTTP/1.1 with the default curves. */
    public static ServerTls of(
            TlsLibrary library,
            @Nullable Identity identity,
            List<X509Certificate> trusted,
            List<String> versions,
            List<String> suites,
            boolean clientCertificates)
            throws TlsException {
        return of(
                library,
                identity,
                trusted,
                new TlsOptions(versions, suites, List.of()),
                clientCertificates,
                List.of(HTTP_1));
    }

    /**
     * Creates a configuration.
     *
     * @param library the preferred implementation. The JDK is always used if client certificates are required or the
     *     key is neither RSA nor EC, because BoringSSL supports no other keys
     * @param identity {@code null} to fail every handshake
     * @param trusted the CAs for client certificates
     * @param clientCertificates whether a trusted client certificate is required
     * @param protocols the ALPN protocols, in order of preference
     */
    public static ServerTls of(
            TlsLibrary library,
            @Nullable Identity identity,
            List<X509Certificate> trusted,
            TlsOptions options,
            boolean clientCertificates,
            List<String> protocols)
            throws TlsException {
        if (identity == null) {
            return new ServerTls(null, List.of());
        }
        List<String> offered =
                protocols.contains(HTTP_1) && prefersCbc(identity, options.suites()) ? List.of(HTTP_1) : protocols;
        if (clientCertificates) {
            TlsEngines engines = TlsEngines.verifyingWith(identity, ClientTrust.of(trusted), options);
            return new ServerTls(new JdkListenerTls(engines, true, offered), offered);
        }
        if (library == TlsLibrary.BORINGSSL && BoringListenerTls.supports(identity)) {
            return new ServerTls(BoringListenerTls.of(identity, options, offered), offered);
        }
        return new ServerTls(new JdkListenerTls(TlsEngines.resuming(identity, options), false, offered), offered);
    }

    /** Whether TLS 1.2 would use a CBC suite. Clients reject HTTP/2 with those (RFC 9113, section 9.2.2). */
    private static boolean prefersCbc(Identity identity, List<String> suites) {
        String signature = identity.key().getAlgorithm().equals("RSA") ? "_RSA_" : "_ECDSA_";
        return suites.stream()
                .filter(suite -> suite.contains(signature))
                .findFirst()
                .orElse("")
                .contains("_CBC_");
    }

    /** Whether a client can negotiate an ALPN protocol. */
    public boolean offers(String protocol) {
        return protocols.contains(protocol);
    }

    /** Returns a new handler with ALPN for one connection, or {@code null} if there is no certificate. */
    public @Nullable SslHandler handler(ByteBufAllocator allocator) {
        return listener == null ? null : listener.handler(allocator);
    }
}

package dev.praetor.base.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * BoringSSL TLS for a listener that does not request client certificates. It would reject Ed25519 client certificates,
 * which other implementations accept. Thread-safe.
 *
 * <p>It uses native memory. Each connection retains the context, which is freed once this object is unreachable, some
 * time after a reload replaces it.
 */
final class BoringListenerTls implements ListenerTls {

    private static final Cleaner CLEANER = Cleaner.create();

    /** The TLS 1.2 session cache size. In TLS 1.3, clients store the sessions. */
    private static final int SESSION_CACHE_SIZE = 1000;

    private final SslContext context;

    private BoringListenerTls(SslContext context) {
        this.context = context;
        CLEANER.register(this, () -> ReferenceCountUtil.release(context));
    }

    /** Whether BoringSSL supports an identity. It signs only with RSA and EC keys. */
    static boolean supports(Identity identity) {
        return List.of("RSA", "EC").contains(identity.key().getAlgorithm());
    }

    /** See {@link ServerTls#of} for the parameters. */
    static BoringListenerTls of(Identity identity, TlsOptions options, List<String> protocols) throws TlsException {
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(
                            identity.key(), identity.chain().toArray(new X509Certificate[0]))
                    // Unlike PKCS #12, JKS accepts a chain that branches at a cross-signed certificate.
                    .keyStoreType("JKS")
                    .trustManager(new TrustAll())
                    .sessionCacheSize(SESSION_CACHE_SIZE);
            return new BoringListenerTls(BoringContexts.build(builder, options, protocols));
        } catch (SSLException e) {
            throw new TlsException("tls: " + e.getMessage(), e);
        }
    }

    @Override
    public SslHandler handler(ByteBufAllocator allocator) {
        try {
            return context.newHandler(allocator);
        } finally {
            Reference.reachabilityFence(this);
        }
    }
}

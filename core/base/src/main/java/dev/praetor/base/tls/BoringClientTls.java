package dev.praetor.base.tls;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * BoringSSL TLS for outgoing connections. Each engine has a context of its own, so no session is resumed, and releasing the
 * engine frees all native memory. A reload therefore leaves nothing to free. Stateless.
 */
final class BoringClientTls {

    private static final int MAX_CURVE_BITS = 384;

    /** The JDK disables older versions, whatever the configuration allows. */
    private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private BoringClientTls() {}

    /**
     * Whether BoringSSL is likely to complete a handshake. It accepts no Ed25519 or P-521 key from a server, and an agent or
     * CA with such a key suggests that the servers have one too.
     */
    static boolean suits(@Nullable Identity identity, X509ExtendedTrustManager trust, TlsOptions options) {
        return (identity == null || identity.chain().stream().allMatch(BoringClientTls::hasCommonKey))
                && Arrays.stream(trust.getAcceptedIssuers()).allMatch(BoringClientTls::hasCommonKey)
                && options.suites().stream().allMatch(OpenSsl::isCipherSuiteAvailable);
    }

    private static boolean hasCommonKey(X509Certificate certificate) {
        return certificate.getPublicKey() instanceof ECPublicKey key
                ? key.getParams().getOrder().bitLength() <= MAX_CURVE_BITS
                : certificate.getPublicKey().getAlgorithm().equals("RSA");
    }

    /** Returns an engine that offers no version or curve that the JDK would not. The caller must release it. */
    static SSLEngine engine(
            @Nullable Identity identity,
            X509ExtendedTrustManager trust,
            TlsOptions options,
            List<String> protocols,
            String name,
            int port)
            throws SSLException {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .trustManager(new BoringServerTrust(trust))
                .endpointIdentificationAlgorithm(null);
        if (identity != null) {
            builder.keyManager(new SingleIdentityKeyManager(identity));
        }
        List<TlsCurve> curves = options.curves().isEmpty() ? List.of(TlsCurve.values()) : options.curves();
        TlsOptions common = new TlsOptions(
                options.versions().stream().filter(VERSIONS::contains).toList(),
                options.suites(),
                curves.stream().filter(curve -> curve.jdkName() != null).toList());
        SslContext context = BoringContexts.build(builder, common, protocols);
        try {
            return context.newEngine(PooledByteBufAllocator.DEFAULT, name, port);
        } finally {
            ReferenceCountUtil.release(context);
        }
    }
}

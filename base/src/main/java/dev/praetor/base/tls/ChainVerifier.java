package dev.praetor.base.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Verifies certificate chains with both Go's rules and the JDK. A chain must pass both. Immutable. */
final class ChainVerifier {

    /** The prefix of Go's certificate verification errors. */
    static final String ERROR_PREFIX = "tls: failed to verify certificate: x509: ";

    private static final X509Certificate[] NO_ISSUERS = {};

    /** {@code null} if no CA is trusted. */
    private final @Nullable X509ExtendedTrustManager platform;

    private final CertificateUsage usage;
    private final String prefix;

    /** The JDK's verification step. */
    interface Platform {
        void check(X509ExtendedTrustManager manager) throws CertificateException;
    }

    /**
     * @param trusted the trusted CAs; {@code null} for the JDK's, empty to trust none
     * @param usage the required key usage
     * @param prefix the prefix of error messages
     */
    ChainVerifier(@Nullable List<X509Certificate> trusted, CertificateUsage usage, String prefix) throws TlsException {
        this.platform = trusted != null && trusted.isEmpty() ? null : TlsContexts.trust(trusted);
        this.usage = usage;
        this.prefix = prefix;
    }

    X509Certificate[] issuers() {
        return platform == null ? NO_ISSUERS : platform.getAcceptedIssuers();
    }

    /**
     * @param check runs the JDK's verification after Go's rules have passed
     */
    void verifyChain(X509Certificate[] chain, Platform check) throws CertificateRejectedException {
        String rejection = ChainValidator.of(chain, issuers(), usage, Instant.now());
        if (rejection != null || platform == null) {
            throw rejected(String.valueOf(rejection), null);
        }
        try {
            check.check(platform);
        } catch (CertificateException e) {
            Throwable rootCause = e;
            while (rootCause.getCause() != null) {
                rootCause = rootCause.getCause();
            }
            throw rejected(String.valueOf(rootCause.getMessage()), e);
        }
    }

    /** Creates the exception for a reason, which is the message that follows {@code x509: }. */
    CertificateRejectedException rejected(String reason, @Nullable Throwable cause) {
        return new CertificateRejectedException(prefix + reason, cause);
    }
}

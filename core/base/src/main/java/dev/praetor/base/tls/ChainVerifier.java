package dev.praetor.base.tls;

import dev.praetor.base.pki.NamelessCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificate chains with both Go's rules and the JDK. A chain must pass both, unless its leaf is a
 * {@link NamelessCertificate}, which the JDK cannot read. Immutable.
 */
final class ChainVerifier {

    /** The prefix of Go's certificate verification errors. */
    static final String ERROR_PREFIX = "tls: failed to verify certificate: x509: ";

    private static final X509Certificate[] NO_ISSUERS = {};

    private final X509Certificate[] trusted;

    /** {@code null} if the JDK can read no trusted CA. */
    private final @Nullable X509ExtendedTrustManager platform;

    private final CertificateUsage usage;
    private final String prefix;

    /** The JDK's verification step. */
    interface Platform {
        void check(X509ExtendedTrustManager manager) throws CertificateException;
    }

    /**
     * @param trusted the trusted CAs; empty to trust none
     * @param usage the required key usage
     * @param prefix the prefix of error messages
     */
    ChainVerifier(List<X509Certificate> trusted, CertificateUsage usage, String prefix) throws TlsException {
        this.trusted = trusted.toArray(NO_ISSUERS);
        List<X509Certificate> readable = trusted.stream()
                .filter(each -> !(each instanceof NamelessCertificate))
                .toList();
        this.platform = readable.isEmpty() ? null : TlsContexts.trust(readable);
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
        String rejection = ChainValidator.of(chain, trusted, usage, Instant.now());
        if (rejection == null && chain[0] instanceof NamelessCertificate) {
            return;
        }
        if (rejection != null || platform == null) {
            String reason = rejection == null ? ChainValidator.UNKNOWN_AUTHORITY : rejection;
            throw new CertificateRejectedException(prefix + reason, null, true);
        }
        try {
            check.check(platform);
        } catch (CertificateException e) {
            Throwable rootCause = e;
            while (rootCause.getCause() != null) {
                rootCause = rootCause.getCause();
            }
            throw new CertificateRejectedException(prefix + rootCause.getMessage(), e, true);
        }
    }

    /** Creates the exception for a reason, which is the message that follows {@code x509: }. */
    CertificateRejectedException rejected(String reason, @Nullable Throwable cause) {
        return new CertificateRejectedException(prefix + reason, cause, false);
    }
}

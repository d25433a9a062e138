package dev.praetor.base.tls;

import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.internal.tcnative.CertificateVerifier;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Makes a trust manager behave under BoringSSL as under the JDK. It gets certificates of the same classes, instead of
 * Netty's wrappers, and a rejected server gets the same alert, instead of {@code internal_error}. Immutable.
 */
final class BoringServerTrust extends X509ExtendedTrustManager {

    private static final String UNUSED = "this trust manager verifies only the servers of BoringSSL engines";

    private final X509ExtendedTrustManager delegate;

    BoringServerTrust(X509ExtendedTrustManager delegate) {
        this.delegate = delegate;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            X509Certificate[] parsed = new X509Certificate[chain.length];
            for (int i = 0; i < chain.length; i++) {
                parsed[i] =
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(chain[i].getEncoded()));
            }
            delegate.checkServerTrusted(parsed, type, engine);
        } catch (CertificateException rejection) {
            // BoringSSL has no specific alert for this code, so it sends certificate_unknown.
            throw new OpenSslCertificateException(
                    rejection.getMessage(), rejection, CertificateVerifier.X509_V_ERR_INVALID_EXTENSION);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException(UNUSED);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException(UNUSED);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException(UNUSED);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException(UNUSED);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException(UNUSED);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}

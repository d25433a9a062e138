package dev.praetor.base.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.DSAPublicKey;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts every certificate, for checks with {@code tls_skip_verify} and clients with
 * {@code CONSUL_HTTP_SSL_VERIFY=false}. Stateless.
 *
 * <p>Like Go, it still rejects a DSA key. The handshake would verify a signature with it, and the JDK does not limit its
 * size, so a peer could keep a thread busy for hours.
 */
public final class TrustAll extends X509ExtendedTrustManager {

    private static void checkKey(X509Certificate[] chain) throws CertificateException {
        if (chain[0].getPublicKey() instanceof DSAPublicKey) {
            throw new CertificateRejectedException(
                    "tls: certificate contains an unsupported type of public key: *dsa.PublicKey", null, false);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkKey(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

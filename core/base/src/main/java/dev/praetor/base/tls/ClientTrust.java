package dev.praetor.base.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies client certificates ({@code verify_incoming}). They must chain to a trusted CA; names are not checked.
 * Failures throw {@link CertificateRejectedException} with Go's message. Immutable.
 */
public final class ClientTrust extends X509ExtendedTrustManager {

    private static final String NO_SERVERS = "this trust manager verifies only client certificates";

    private final ChainVerifier cas;

    private ClientTrust(ChainVerifier cas) {
        this.cas = cas;
    }

    /**
     * Creates a trust manager for client certificates.
     *
     * @param trusted the trusted CAs; empty to trust none
     */
    public static ClientTrust of(List<X509Certificate> trusted) throws TlsException {
        return new ClientTrust(new ChainVerifier(trusted, CertificateUsage.CLIENT, ChainVerifier.ERROR_PREFIX));
    }

    /**
     * Checks that a client's chain is valid for a host.
     *
     * @return the error, or {@code null} if it is valid
     */
    public @Nullable String rejection(X509Certificate[] chain, String host) {
        String rejection = CertificateRules.rejection(chain[0], host, Instant.now());
        if (rejection != null) {
            return "x509: " + rejection;
        }
        try {
            String type = chain[0].getPublicKey().getAlgorithm();
            cas.verifyChain(chain, platform -> platform.checkClientTrusted(chain, type));
            return null;
        } catch (CertificateRejectedException e) {
            return e.getMessage();
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        cas.verifyChain(chain, platform -> platform.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        cas.verifyChain(chain, platform -> platform.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        cas.verifyChain(chain, platform -> platform.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException(NO_SERVERS);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException(NO_SERVERS);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException(NO_SERVERS);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return cas.issuers();
    }
}

package dev.praetor.base.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies server certificates in Go's order and with Go's messages: first the validity period and name
 * ({@link CertificateRules}), then the chain to a trusted CA. The expected name is the peer host that the socket or
 * engine was created for. Failures throw {@link CertificateRejectedException}. Immutable.
 *
 * <p>Callers that verify names should also enable the JDK's check ({@link ServerName}) as a second line of defense.
 */
public final class ServerTrust extends X509ExtendedTrustManager {

    private static final String NO_CLIENTS = "this trust manager verifies only server certificates";

    private final ChainVerifier cas;
    private final boolean verifyHostname;

    private ServerTrust(ChainVerifier cas, boolean verifyHostname) {
        this.cas = cas;
        this.verifyHostname = verifyHostname;
    }

    /**
     * Verifies the chain and the host name.
     *
     * @param trusted the trusted CAs; empty to trust none
     */
    public static ServerTrust of(List<X509Certificate> trusted) throws TlsException {
        return new ServerTrust(new ChainVerifier(trusted, CertificateUsage.SERVER, ChainVerifier.ERROR_PREFIX), true);
    }

    /** Verifies the chain but not the host name: {@code verify_outgoing} without {@code verify_server_hostname}. */
    public static ServerTrust ofAnyName(List<X509Certificate> trusted) throws TlsException {
        return new ServerTrust(new ChainVerifier(trusted, CertificateUsage.SERVER, "x509: "), false);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkLeaf(chain[0], socket instanceof SSLSocket secured ? secured.getHandshakeSession() : null);
        cas.verifyChain(chain, platform -> platform.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkLeaf(chain[0], engine == null ? null : engine.getHandshakeSession());
        cas.verifyChain(chain, platform -> platform.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        if (verifyHostname) {
            throw new CertificateException("hostname verification requires a connection");
        }
        checkLeaf(chain[0], null);
        cas.verifyChain(chain, platform -> platform.checkServerTrusted(chain, type));
    }

    /** Checks the leaf certificate. A connection without a peer host matches no name. */
    private void checkLeaf(X509Certificate certificate, @Nullable SSLSession session) throws CertificateException {
        Instant now = Instant.now();
        String rejection;
        if (verifyHostname) {
            String host = session == null ? null : session.getPeerHost();
            rejection = CertificateRules.rejection(certificate, host == null ? "" : host, now);
        } else {
            rejection = CertificateRules.validityError(certificate, now);
        }
        if (rejection != null) {
            throw cas.rejected(rejection, null);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException(NO_CLIENTS);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException(NO_CLIENTS);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException(NO_CLIENTS);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return cas.issuers();
    }
}

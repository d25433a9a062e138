package dev.praetor.client.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies an agent's certificate against a configured name instead of the host of its address. The JDK leaves the
 * host name check to an extended trust manager, so overriding it here replaces that check.
 */
public final class ServerNameTrust extends X509ExtendedTrustManager {
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;

    private final X509TrustManager authorities;
    private final String serverName;
    private final boolean verify;

    /** @param verify false to accept any certificate, as {@code CONSUL_HTTP_SSL_VERIFY=false} requests */
    ServerNameTrust(X509TrustManager cas, String serverName, boolean verify) {
        this.authorities = cas;
        this.serverName = serverName;
        this.verify = verify;
    }

    /** Throws unless a subject alternative name of the certificate matches {@code name} (RFC 9525). */
    public static void checkName(X509Certificate certificate, String name) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        for (List<?> each : names == null ? List.<List<?>>of() : names) {
            if (DNS_NAME.equals(each.get(0)) && matches((String) each.get(1), name)
                    || IP_ADDRESS.equals(each.get(0)) && name.equals(each.get(1))) {
                return;
            }
        }
        throw new CertificateException("the server's certificate is not valid for " + name);
    }

    /** A wildcard stands for exactly the first label. */
    public static boolean matches(String pattern, String host) {
        int dot = host.indexOf('.');
        return pattern.equalsIgnoreCase(host) || dot > 0 && pattern.equalsIgnoreCase("*" + host.substring(dot));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (verify) {
            authorities.checkServerTrusted(chain, authType);
            checkName(chain[0], serverName);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the client accepts no connections");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}

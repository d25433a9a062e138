package dev.praetor.agent.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Limits what a certificate of the mesh CA can do on the server port. The CA signs any DNS name for any workload, and
 * it may chain to the same root as the servers' certificates, so neither the name nor the chain tells them apart. The
 * SPIFFE ID does. Immutable.
 */
final class MeshRestriction extends X509ExtendedTrustManager {

    static final String NOT_A_SERVER = "a certificate of the service mesh CA cannot authenticate a server";

    private static final int URI_NAME = 6;
    private static final Pattern MESH_ID = Pattern.compile("(?is)spiffe://[^/]*\\.consul(/.*)?");
    private static final Pattern AGENT_ID =
            Pattern.compile("spiffe://[^/]*(/ap/[^/]+)?/agent/client/dc/[^/]+/id/[^/]+");

    private final X509ExtendedTrustManager delegate;
    private final boolean agents;

    private MeshRestriction(X509ExtendedTrustManager delegate, boolean agents) {
        this.delegate = delegate;
        this.agents = agents;
    }

    /** For peers that must be servers: rejects every mesh certificate. */
    static X509ExtendedTrustManager servers(X509ExtendedTrustManager delegate) {
        return new MeshRestriction(delegate, false);
    }

    /** For RPC clients: rejects the mesh certificates of everything but client agents. */
    static X509ExtendedTrustManager agents(X509ExtendedTrustManager delegate) {
        return new MeshRestriction(delegate, true);
    }

    /** Returns the certificate's SPIFFE ID in a mesh trust domain, or null if it has none. */
    static @Nullable String meshId(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null) {
            return null;
        }
        return names.stream()
                .filter(name -> name.getFirst().equals(URI_NAME))
                .map(name -> String.valueOf(name.get(1)))
                .filter(MESH_ID.asMatchPredicate())
                .findFirst()
                .orElse(null);
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        String id = meshId(chain[0]);
        if (id != null && !agents) {
            throw new CertificateException(NOT_A_SERVER + ": " + id);
        }
        if (id != null && !AGENT_ID.matcher(id).matches()) {
            throw new CertificateException("only client agents may use a service mesh certificate for RPC: " + id);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        delegate.checkClientTrusted(chain, type, socket);
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        delegate.checkClientTrusted(chain, type, engine);
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkClientTrusted(chain, type);
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        delegate.checkServerTrusted(chain, type, socket);
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        delegate.checkServerTrusted(chain, type, engine);
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkServerTrusted(chain, type);
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}

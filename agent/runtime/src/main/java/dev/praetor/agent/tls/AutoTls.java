package dev.praetor.agent.tls;

import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsException;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.connect.SignedResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS material that comes from the cluster instead of from files.
 *
 * @param identity a client agent's certificate from the mesh CA; null on servers and before enrollment
 * @param meshCas the mesh's roots, which authenticate clients but never servers
 * @param serverCas the CAs that the servers are configured with
 * @param verifyServerHostname whether the servers told this agent to verify their names
 */
public record AutoTls(
        @Nullable Identity identity,
        List<X509Certificate> meshCas,
        List<X509Certificate> serverCas,
        boolean verifyServerHostname) {

    public static final AutoTls NONE = new AutoTls(null, List.of(), List.of(), false);

    /**
     * Parses a client agent's material.
     *
     * @throws TlsException if the certificate or its key is unusable
     */
    public static AutoTls of(SignedResponse signed) throws TlsException {
        IssuedCert issued = signed.issuedCert();
        return new AutoTls(
                Identity.of(
                        issued.certPem().getBytes(StandardCharsets.UTF_8),
                        issued.privateKeyPem().getBytes(StandardCharsets.UTF_8)),
                anchors(signed.connectCaRoots().all()),
                parse(Objects.requireNonNullElse(signed.manualCaRoots(), List.of())),
                signed.verifyServerHostname());
    }

    /** Returns a server's material. */
    static AutoTls ofServer(List<CARoot> roots) {
        return new AutoTls(null, anchors(roots), List.of(), false);
    }

    private static List<X509Certificate> anchors(List<CARoot> roots) {
        return parse(roots.stream().map(CARoot::rootCert).toList());
    }

    private static List<X509Certificate> parse(List<String> pems) {
        return pems.stream()
                .flatMap(pem -> CaCertificates.certificates(pem.getBytes(StandardCharsets.UTF_8)).stream())
                .toList();
    }

    static List<X509Certificate> union(List<X509Certificate> a, List<X509Certificate> b) {
        return Stream.concat(a.stream(), b.stream()).distinct().toList();
    }
}

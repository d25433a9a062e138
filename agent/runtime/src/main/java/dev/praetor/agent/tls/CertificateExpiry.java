package dev.praetor.agent.tls;

import dev.praetor.base.pki.ExpiryThresholds;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The expiry of a certificate or CA that the agent uses. The log, the metric and {@code doctor} all use it. Pure.
 *
 * @param setting {@code cert_file}, {@code ca_file}, {@code ca_path}, {@code auto_encrypt} or {@code auto_config}
 * @param file a file or directory; the word {@code certificate} for the last two settings
 * @param notBefore the first valid instant
 * @param notAfter the last valid instant
 * @param automatic whether the agent renews the certificate itself, and reports failures to do so
 * @param clusterCa whether this is the CA from {@code init}, which a rotation replaces instead of a new file
 */
public record CertificateExpiry(
        String setting, String file, Instant notBefore, Instant notAfter, boolean automatic, boolean clusterCa) {

    public CertificateExpiry(String setting, String file, Instant notBefore, Instant notAfter, boolean automatic) {
        this(setting, file, notBefore, notAfter, automatic, false);
    }

    public CertificateExpiry(String setting, String file, Instant notAfter) {
        this(setting, file, Instant.MIN, notAfter, false);
    }

    /**
     * Marks the files that {@code init} or {@code join} provided.
     *
     * @param directory {@code enrollment.directory}; empty in a manual setup
     * @param rpcCaFile the CA file for connections between agents
     */
    CertificateExpiry enrolledIn(String directory, String rpcCaFile) {
        return new CertificateExpiry(
                setting,
                file,
                notBefore,
                notAfter,
                !directory.isEmpty() && Path.of(file).startsWith(directory),
                !directory.isEmpty() && file.equals(rpcCaFile));
    }

    /**
     * Returns the expiry of a certificate that the servers issued to a client agent.
     *
     * @param setting {@code auto_encrypt} or {@code auto_config}
     */
    static CertificateExpiry ofIssued(String setting, List<X509Certificate> chain) {
        // After a root rotation, the chain ends with a short-lived cross-signed certificate that servers do not need.
        CertificateExpiry leaf = ofChain("", chain.subList(0, 1));
        return new CertificateExpiry(setting, "certificate", leaf.notBefore, leaf.notAfter, true);
    }

    /** Returns whether the certificate is in a file, unlike one from {@link #ofIssued}. */
    boolean isFile() {
        return !setting.startsWith("auto_");
    }

    boolean isCa() {
        return setting.startsWith("ca_");
    }

    /** Returns the earliest expiry in a chain, because all its certificates are needed. */
    public static CertificateExpiry ofChain(String file, List<X509Certificate> chain) {
        return new CertificateExpiry(
                "cert_file",
                file,
                startTimes(chain).max(Comparator.naturalOrder()).orElse(Instant.MIN),
                expiryTimes(chain).min(Comparator.naturalOrder()).orElse(Instant.MAX),
                false);
    }

    /**
     * Returns the validity of the CAs that a certificate chain depends on, up to its root. At each step the latest issuer
     * applies, because CA files keep old certificates next to their replacements. If none of the CAs issued the chain,
     * any could be in use, so the latest of all applies.
     *
     * @param chain the agent's own certificates; may be empty
     */
    public static CertificateExpiry ofCas(
            String setting, String file, List<X509Certificate> cas, List<X509Certificate> chain) {
        List<X509Certificate> unused = new ArrayList<>(cas);
        List<X509Certificate> direct = cas.size() == 1 ? cas : issuers(chain, cas);
        List<X509Certificate> step = direct.isEmpty() ? cas : direct;
        Instant notBefore = Instant.MIN;
        Instant notAfter = Instant.MAX;
        while (!step.isEmpty()) {
            X509Certificate latest = Collections.max(step, Comparator.comparing(X509Certificate::getNotAfter));
            notBefore = Collections.max(
                    List.of(notBefore, Collections.min(startTimes(step).toList())));
            notAfter = Collections.min(List.of(notAfter, latest.getNotAfter().toInstant()));
            unused.removeAll(step);
            step = issuers(List.of(latest), unused);
        }
        return new CertificateExpiry(setting, file, notBefore, notAfter, false);
    }

    private static List<X509Certificate> issuers(List<X509Certificate> issued, List<X509Certificate> cas) {
        return cas.stream()
                .filter(ca -> issued.stream().anyMatch(each -> isIssuedBy(each, ca)))
                .toList();
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate ca) {
        if (!certificate.getIssuerX500Principal().equals(ca.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static Stream<Instant> startTimes(List<X509Certificate> certificates) {
        return certificates.stream().map(each -> each.getNotBefore().toInstant());
    }

    private static Stream<Instant> expiryTimes(List<X509Certificate> certificates) {
        return certificates.stream().map(each -> each.getNotAfter().toInstant());
    }

    /** Returns whether the agent's own certificate is in the last third of its lifetime, although it renews at half. */
    public boolean isRenewalOverdue(Instant now) {
        return automatic
                && setting.equals("cert_file")
                && now.isAfter(
                        notAfter.minus(Duration.between(notBefore, notAfter).dividedBy(3)));
    }

    boolean isExpired(Instant now) {
        return now.isAfter(notAfter);
    }

    /** Returns the level at which to log the {@link #warning}, or {@code null} if expiry is not near. */
    public @Nullable Level level(ExpiryThresholds thresholds, Instant now) {
        return (automatic ? ExpiryThresholds.NONE : thresholds).level(notAfter, now);
    }

    String describe(Instant now) {
        String when = (isExpired(now) ? " expired on " : " expires on ")
                + notAfter.atOffset(ZoneOffset.UTC).toLocalDate();
        return setting + " " + file + when;
    }

    String warning(Instant now) {
        if (clusterCa) {
            return describe(now)
                    + (isExpired(now)
                            ? "; if the clock is right, rebuild the cluster (see docs/operate/failures/rebuild.md)"
                            : "; replace the cluster CA with: praetor tls ca rotate");
        }
        return describe(now) + (automatic ? " and has not been renewed yet" : "; replace it and run reload");
    }
}

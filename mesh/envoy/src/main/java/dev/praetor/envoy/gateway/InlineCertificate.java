package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.PemBlock;
import dev.praetor.base.tls.X500Names;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.model.config.gateway.InlineCertificateConfigEntry;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The properties of an inline certificate that decide which clients get it.
 *
 * @param hosts its DNS names, or else its common name, in lower case
 */
record InlineCertificate(
        InlineCertificateConfigEntry entry,
        List<String> hosts,
        boolean hasDnsNames,
        Instant notBefore,
        Instant notAfter) {

    /** The best certificate is the greatest. Many clients ignore the common name, so DNS names outrank age. */
    static final Comparator<InlineCertificate> PREFERENCE = Comparator.comparing(InlineCertificate::hasDnsNames)
            .thenComparing(InlineCertificate::notBefore)
            .thenComparing(InlineCertificate::notAfter);

    private static final Integer DNS_NAME = 2;

    /** Excludes descriptive common names, and the partial wildcards that Envoy rejects. */
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[\\w-][\\w.-]*");

    static InlineCertificate parse(InlineCertificateConfigEntry entry) {
        try {
            X509Certificate certificate = PemBlock.all(entry.certificate()).stream()
                    .filter(PemBlock::isCertificate)
                    .findFirst()
                    .orElseThrow(() -> new CertificateException("no PEM-encoded certificate found"))
                    .certificate();
            List<String> dnsNames = Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> DNS_NAME.equals(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
            List<String> names = dnsNames.isEmpty()
                    ? List.of(X500Names.commonName(certificate.getSubjectX500Principal()))
                    : dnsNames;
            return new InlineCertificate(
                    entry,
                    names.stream()
                            .filter(HOST.asMatchPredicate())
                            .map(name -> name.toLowerCase(Locale.ROOT))
                            .distinct()
                            .toList(),
                    !dnsNames.isEmpty(),
                    certificate.getNotBefore().toInstant(),
                    certificate.getNotAfter().toInstant());
        } catch (CertificateException e) {
            throw UnavailableException.failed(
                    "invalid inline-certificate " + GoQuote.quote(entry.name()) + ": " + e.getMessage());
        }
    }
}

package dev.praetor.base.tls;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * The content of an unsigned certificate (RFC 5280), built by {@link CertificateContentBuilder}.
 *
 * @param notBefore the start of validity, to the second
 * @param notAfter the end of validity, to the second
 * @param authority whether it is a CA certificate
 * @param dnsNames the DNS names, in order
 * @param addresses the IP addresses
 * @param uris the URI names, such as SPIFFE IDs
 * @param permittedDomains the only domains that a CA may sign for; empty for all
 * @param usages the extended key usages, in order; empty for any
 */
public record CertificateContent(
        X500Principal subject,
        Instant notBefore,
        Instant notAfter,
        boolean authority,
        List<String> dnsNames,
        List<InetAddress> addresses,
        List<String> uris,
        List<String> permittedDomains,
        List<CertificateUsage> usages) {

    public CertificateContent {
        dnsNames = List.copyOf(dnsNames);
        addresses = List.copyOf(addresses);
        uris = List.copyOf(uris);
        permittedDomains = List.copyOf(permittedDomains);
        usages = List.copyOf(usages);
    }
}

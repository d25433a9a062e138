package dev.praetor.base.tls;

import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** A throwaway CA for tests, valid from an hour ago until a day from now. Immutable. */
public final class EphemeralCa {

    private final CertificateAuthority authority;
    private final X509Certificate certificate;

    /** Creates a CA with a new key, distinct from other CAs of the same name. */
    public EphemeralCa(String name) {
        KeyPair keys = CertificateAuthority.newKeys();
        CertificateContent content = content(name).authority().build();
        authority = CertificateAuthority.of(content.subject(), keys);
        certificate = sign(content, keys.getPublic());
    }

    /** Starts a certificate with the same validity period as the CA's. */
    public static CertificateContentBuilder content(String name) {
        return content(name, Duration.ofHours(-1), Duration.ofDays(1));
    }

    /** Starts a certificate whose validity period is given relative to now. */
    public static CertificateContentBuilder content(String name, Duration begin, Duration end) {
        Instant now = Instant.now();
        return new CertificateContentBuilder(new X500Principal("CN=" + name), now.plus(begin), now.plus(end));
    }

    /** Returns the CA certificate. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** Issues a certificate for a new key. */
    public Identity issue(String name, String... hosts) {
        KeyPair keys = CertificateAuthority.newKeys();
        return new Identity(List.of(sign(content(name).hosts(hosts).build(), keys.getPublic())), keys.getPrivate());
    }

    /** Signs a certificate for a public key. */
    public X509Certificate sign(CertificateContent content, PublicKey subject) {
        try {
            return authority.sign(content, CertificateAuthority.newSerial(), subject);
        } catch (TlsException e) {
            throw new IllegalArgumentException("cannot encode the certificate: " + content, e);
        }
    }
}

package dev.praetor.base.tls;

/** An extended key usage (RFC 5280 section 4.2.1.12). */
public enum CertificateUsage {
    /** TLS server authentication. */
    SERVER("1.3.6.1.5.5.7.3.1"),
    /** TLS client authentication. */
    CLIENT("1.3.6.1.5.5.7.3.2");

    private final String identifier;

    CertificateUsage(String identifier) {
        this.identifier = identifier;
    }

    /** Its object identifier. */
    String identifier() {
        return identifier;
    }
}

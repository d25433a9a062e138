package dev.praetor.envoy.input;

/** A service's certificate, followed by any intermediates, and its private key. */
public record LeafCertificate(String certificatePem, String privateKeyPem) {

    public LeafCertificate {
        certificatePem = TrustBundle.endLine(certificatePem);
        privateKeyPem = TrustBundle.endLine(privateKeyPem);
    }

    @Override
    public String toString() {
        return "LeafCertificate[private key redacted]";
    }
}

package dev.praetor.base.tls;

import dev.praetor.base.pki.Issuer;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SubjectNames;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Adapts {@link Issuer} to the JDK's keys and certificates, which TLS uses, and to Go's error messages. Immutable. */
public final class CertificateAuthority {

    private static final int SERIAL_BITS = 128;

    /** The latest time that a certificate can encode. */
    private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59Z");

    private final X500Principal name;
    private final PrivateKey key;
    private final byte[] keyIdentifier;

    private CertificateAuthority(X500Principal name, PrivateKey key, byte[] keyIdentifier) {
        this.name = name;
        this.key = key;
        this.keyIdentifier = keyIdentifier;
    }

    /**
     * Creates a CA from its certificate and key.
     *
     * @param key the certificate's private key: RSA, EC or Ed25519
     */
    public static CertificateAuthority of(X509Certificate certificate, PrivateKey key) {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        byte[] identifier = extension == null
                ? Issuer.keyId(info(certificate.getPublicKey()))
                : SubjectKeyIdentifier.getInstance(
                                ASN1OctetString.getInstance(extension).getOctets())
                        .getKeyIdentifier();
        return new CertificateAuthority(certificate.getSubjectX500Principal(), key, identifier);
    }

    /** Creates a CA that has yet to sign its own certificate. */
    public static CertificateAuthority of(X500Principal name, KeyPair keys) {
        return new CertificateAuthority(name, keys.getPrivate(), Issuer.keyId(info(keys.getPublic())));
    }

    /** Returns the signing key. */
    public PrivateKey key() {
        return key;
    }

    /** Generates a P-256 key pair. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256", e);
        }
    }

    /** A new serial number: random, positive, of 128 bits at most. */
    public static BigInteger newSerial() {
        return new BigInteger(SERIAL_BITS, new SecureRandom());
    }

    /**
     * Signs a certificate.
     *
     * @param subject the subject's public key
     * @throws TlsException with Go's message if the content cannot be encoded or the key is unusable
     */
    public X509Certificate sign(CertificateContent content, BigInteger serial, PublicKey subject) throws TlsException {
        if (content.notAfter().isAfter(MAX_TIME)) {
            throw new TlsException("asn1: structure error: cannot represent time as GeneralizedTime");
        }
        for (List<String> names : List.of(content.dnsNames(), content.uris(), content.permittedDomains())) {
            requireAscii(names);
        }
        Issuer.Terms terms = new Issuer.Terms(serial, content.notBefore(), content.notAfter());
        try {
            ContentSigner signer = new JcaContentSignerBuilder(signatureAlgorithm()).build(key);
            X509CertificateHolder signed = new Issuer(
                            X500Name.getInstance(name.getEncoded()), keyIdentifier, () -> signer)
                    .issue(
                            X500Name.getInstance(content.subject().getEncoded()),
                            info(subject),
                            terms,
                            profile(content));
            return new JcaX509CertificateConverter().getCertificate(signed);
        } catch (GeneralSecurityException | OperatorCreationException | PkiException e) {
            throw new TlsException("x509: " + e.getMessage(), e);
        }
    }

    private static Issuer.Profile profile(CertificateContent content) {
        return new Issuer.Profile(
                content.authority() ? Issuer.AUTHORITY_USAGE : KeyUsage.digitalSignature | KeyUsage.keyEncipherment,
                content.usages().stream()
                        .map(usage -> KeyPurposeId.getInstance(new ASN1ObjectIdentifier(usage.identifier())))
                        .toList(),
                new BasicConstraints(content.authority()),
                new SubjectNames(content.uris(), content.dnsNames(), content.addresses()),
                content.permittedDomains());
    }

    private static void requireAscii(List<String> names) throws TlsException {
        for (String text : names) {
            if (text.chars().anyMatch(each -> each > 0x7f)) {
                throw new TlsException("x509: \"" + text + "\" cannot be encoded as an IA5String");
            }
        }
    }

    private static SubjectPublicKeyInfo info(PublicKey key) {
        return SubjectPublicKeyInfo.getInstance(key.getEncoded());
    }

    /** Selects the signature algorithm as Go does, matching the hash to the curve. */
    private String signatureAlgorithm() throws TlsException {
        return switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" ->
                key instanceof ECKey curve
                        ? ecdsaAlgorithm(curve.getParams().getCurve().getField().getFieldSize())
                        : ecdsaAlgorithm(0);
            case "EdDSA", "Ed25519" -> "Ed25519";
            default -> throw new TlsException("x509: only RSA, ECDSA and Ed25519 keys supported");
        };
    }

    private static String ecdsaAlgorithm(int bits) {
        if (bits > 384) {
            return "SHA512withECDSA";
        }
        return bits > 256 ? "SHA384withECDSA" : "SHA256withECDSA";
    }
}

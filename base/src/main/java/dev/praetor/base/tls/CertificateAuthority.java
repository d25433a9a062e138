package dev.praetor.base.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A CA that signs certificates with BouncyCastle, because the JDK cannot. Extensions and their order match Consul's
 * CAs. Immutable. BouncyCastle is not loaded until something is signed.
 */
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
                ? identifier(certificate.getPublicKey())
                : SubjectKeyIdentifier.getInstance(
                                ASN1OctetString.getInstance(extension).getOctets())
                        .getKeyIdentifier();
        return new CertificateAuthority(certificate.getSubjectX500Principal(), key, identifier);
    }

    /** Creates a CA that has yet to sign its own certificate. */
    public static CertificateAuthority of(X500Principal name, KeyPair keys) {
        return new CertificateAuthority(name, keys.getPrivate(), identifier(keys.getPublic()));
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
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name,
                serial,
                Date.from(content.notBefore()),
                Date.from(content.notAfter()),
                content.subject(),
                subject);
        try {
            addExtensions(builder, content, subject);
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(signatureAlgorithm()).build(key)));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new TlsException("x509: " + e.getMessage(), e);
        }
    }

    private void addExtensions(JcaX509v3CertificateBuilder builder, CertificateContent content, PublicKey subject)
            throws GeneralSecurityException, IOException, TlsException {
        int keyUsage = KeyUsage.digitalSignature
                | (content.authority() ? KeyUsage.keyCertSign | KeyUsage.cRLSign : KeyUsage.keyEncipherment);
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(keyUsage));
        if (!content.usages().isEmpty()) {
            builder.addExtension(Extension.extendedKeyUsage, false, usages(content));
        }
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(content.authority()));
        builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier(subject)));
        builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyIdentifier));
        GeneralName[] names = names(content);
        if (names.length > 0) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        if (!content.permittedDomains().isEmpty()) {
            builder.addExtension(Extension.nameConstraints, true, new NameConstraints(permitted(content), null));
        }
    }

    private static ExtendedKeyUsage usages(CertificateContent content) {
        return new ExtendedKeyUsage(content.usages().stream()
                .map(each ->
                        each == CertificateUsage.SERVER ? KeyPurposeId.id_kp_serverAuth : KeyPurposeId.id_kp_clientAuth)
                .toArray(KeyPurposeId[]::new));
    }

    private static GeneralName[] names(CertificateContent content) throws TlsException {
        List<GeneralName> names = new ArrayList<>();
        for (String each : content.dnsNames()) {
            names.add(new GeneralName(GeneralName.dNSName, ascii(each)));
        }
        content.addresses().forEach(each -> names.add(new GeneralName(GeneralName.iPAddress, each.getHostAddress())));
        for (String each : content.uris()) {
            names.add(new GeneralName(GeneralName.uniformResourceIdentifier, ascii(each)));
        }
        return names.toArray(GeneralName[]::new);
    }

    private static GeneralSubtree[] permitted(CertificateContent content) throws TlsException {
        List<GeneralSubtree> trees = new ArrayList<>();
        for (String each : content.permittedDomains()) {
            trees.add(new GeneralSubtree(new GeneralName(GeneralName.dNSName, ascii(each))));
        }
        return trees.toArray(GeneralSubtree[]::new);
    }

    private static String ascii(String text) throws TlsException {
        if (text.chars().anyMatch(each -> each > 0x7f)) {
            throw new TlsException("x509: \"" + text + "\" cannot be encoded as an IA5String");
        }
        return text;
    }

    /** Computes a key ID as Consul does: the SHA-256 hash of the X.509 encoding. */
    private static byte[] identifier(PublicKey key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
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

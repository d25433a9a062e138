package dev.praetor.base.pki;

import dev.praetor.base.Digests;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.util.BigIntegers;

/** An X.509 certificate. Immutable. */
public final class Certificate {

    private static final String BLOCK = "CERTIFICATE";
    private static final String MALFORMED = "malformed certificate";

    private final X509CertificateHolder holder;
    private final SubjectKey key;
    private final Instant notBefore;
    private final Instant notAfter;

    private Certificate(X509CertificateHolder holder) {
        this(holder, holder.getNotBefore().toInstant(), holder.getNotAfter().toInstant());
    }

    /** Takes the validity period from the issuer, because BouncyCastle is slow to parse dates. */
    Certificate(X509CertificateHolder holder, Instant notBefore, Instant notAfter) {
        this.holder = holder;
        this.key = new SubjectKey(holder.getSubjectPublicKeyInfo());
        this.notBefore = notBefore;
        this.notAfter = notAfter;
    }

    /** Parses the first PEM block. */
    public static Certificate parse(String pem) {
        return parse(PemBlock.bounded(pem).getFirst());
    }

    /** Parses every PEM block; there must be at least one. */
    public static List<Certificate> parseAll(String pem) {
        return PemBlock.bounded(pem).stream().map(Certificate::parse).toList();
    }

    private static Certificate parse(PemBlock block) {
        if (!block.type().equals(BLOCK)) {
            throw new PkiException("PEM-block should be CERTIFICATE type");
        }
        return Der.parse(MALFORMED, () -> new Certificate(new X509CertificateHolder(block.bytes())));
    }

    public String pem() {
        return PemBlock.encode(BLOCK, Der.encode(holder.toASN1Structure()));
    }

    /** Returns the SHA-1 hash of the encoding, in hex with colons. */
    public String fingerprint() {
        return Der.hex(Digests.of("SHA-1").digest(Der.encode(holder.toASN1Structure())));
    }

    /** Returns the SHA-256 hash of the encoding, in lowercase hex. */
    public String sha256() {
        return HexFormat.of().formatHex(Digests.sha256().digest(Der.encode(holder.toASN1Structure())));
    }

    public BigInteger serial() {
        return holder.getSerialNumber();
    }

    /** Returns the serial number in hex with colons. */
    public String serialText() {
        return Der.hex(BigIntegers.asUnsignedByteArray(serial()));
    }

    public Instant notBefore() {
        return notBefore;
    }

    public Instant notAfter() {
        return notAfter;
    }

    public SubjectKey key() {
        return key;
    }

    /** Returns the subject key identifier in hex with colons. */
    public String keyId() {
        return Der.hex(keyIdBytes());
    }

    byte[] keyIdBytes() {
        return Der.parse(MALFORMED, () -> {
            SubjectKeyIdentifier id = SubjectKeyIdentifier.fromExtensions(holder.getExtensions());
            return id == null ? key.id() : id.getKeyIdentifier();
        });
    }

    public SubjectNames names() {
        return Der.parse(MALFORMED, () -> SubjectNames.of(SubjectNames.all(holder.getExtensions())));
    }

    /** Returns the distinguished name, such as {@code CN=example}. */
    public String subject() {
        return Der.parse(MALFORMED, () -> holder.getSubject().toString());
    }

    public boolean hasSubject() {
        return holder.getSubject().size() > 0;
    }

    public boolean isAuthority() {
        return Der.parse(MALFORMED, () -> {
            BasicConstraints constraints = BasicConstraints.fromExtensions(holder.getExtensions());
            return constraints != null && constraints.isCA();
        });
    }

    /** Returns whether this certificate names the other as its issuer and has its signature. */
    public boolean isIssuedBy(Certificate issuer) {
        return holder.getIssuer().equals(issuer.holder.getSubject()) && hasSignatureOf(issuer.key);
    }

    private boolean hasSignatureOf(SubjectKey signer) {
        try {
            return Der.parse(MALFORMED, () -> holder.isSignatureValid(signer.verifier()));
        } catch (PkiException otherAlgorithm) {
            return false;
        }
    }

    X509CertificateHolder holder() {
        return holder;
    }
}

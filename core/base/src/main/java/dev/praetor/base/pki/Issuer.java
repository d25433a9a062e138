package dev.praetor.base.pki;

import dev.praetor.base.Digests;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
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
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;

/** Signs certificates. Their extensions, and the order of these, match Consul's CAs. Immutable. */
public final class Issuer {

    static final X500Name EMPTY_NAME = new X500Name(new RDN[0]);

    public static final int AUTHORITY_USAGE = KeyUsage.digitalSignature | KeyUsage.keyCertSign | KeyUsage.cRLSign;
    private static final int LEAF_USAGE =
            KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.dataEncipherment | KeyUsage.keyAgreement;

    private final X500Name name;
    private final byte[] keyId;
    private final Supplier<ContentSigner> signers;

    /** The serial number and validity period of a new certificate. */
    public record Terms(BigInteger serial, Instant notBefore, Instant notAfter) {}

    /**
     * The names and permitted uses of a new certificate.
     *
     * @param keyUsage the bits of {@link KeyUsage}
     * @param purposes the extended key usages; empty for any
     * @param domains the only domains that a CA may sign for; empty for all
     */
    public record Profile(
            int keyUsage,
            List<KeyPurposeId> purposes,
            BasicConstraints constraints,
            SubjectNames names,
            List<String> domains) {}

    public Issuer(X500Name name, byte[] keyId, Supplier<ContentSigner> signers) {
        this.name = name;
        this.keyId = keyId;
        this.signers = signers;
    }

    /**
     * Creates an issuer from a CA certificate and its key.
     *
     * @throws PkiException if the key does not belong to the certificate
     */
    public static Issuer of(Certificate certificate, SigningKey key) {
        if (!certificate.key().equals(key.publicKey())) {
            throw new PkiException("the private key does not match the certificate " + certificate.fingerprint());
        }
        return new Issuer(certificate.holder().getSubject(), certificate.keyIdBytes(), key::signer);
    }

    /** Creates a self-signed root. */
    public static Certificate root(SigningKey key, String commonName, String uri, Terms terms) {
        X500Name name = name(commonName);
        return new Issuer(name, key.publicKey().id(), key::signer)
                .authority(name, key.publicKey(), uri, new BasicConstraints(true), terms);
    }

    /**
     * Signs a CA certificate that can sign only leaves.
     *
     * @param commonName the subject, if the request has none
     */
    public Certificate intermediate(SigningRequest request, String commonName, String uri, Terms terms) {
        X500Name subject = request.subject().size() > 0 ? request.subject() : name(commonName);
        return authority(subject, request.key(), uri, new BasicConstraints(0), terms);
    }

    static X500Name name(String commonName) {
        return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
    }

    private Certificate authority(
            X500Name subject, SubjectKey subjectKey, String uri, BasicConstraints constraints, Terms terms) {
        Profile profile = new Profile(AUTHORITY_USAGE, List.of(), constraints, SubjectNames.ofUri(uri), List.of());
        return certificate(issue(subject, subjectKey.info(), terms, profile), terms);
    }

    /** Signs a leaf for both client and server authentication. Its subject is empty, so its names are critical. */
    public Certificate leaf(SubjectKey subjectKey, SubjectNames names, Terms terms) {
        List<KeyPurposeId> purposes = List.of(KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth);
        Profile profile = new Profile(LEAF_USAGE, purposes, new BasicConstraints(false), names, List.of());
        return certificate(issue(EMPTY_NAME, subjectKey.info(), terms, profile), terms);
    }

    /** Signs a certificate for a key of any type. */
    public X509CertificateHolder issue(X500Name subject, SubjectPublicKeyInfo key, Terms terms, Profile profile) {
        List<Extension> extensions = new ArrayList<>();
        extensions.add(extension(Extension.keyUsage, true, new KeyUsage(profile.keyUsage())));
        if (!profile.purposes().isEmpty()) {
            KeyPurposeId[] purposes = profile.purposes().toArray(KeyPurposeId[]::new);
            extensions.add(extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes)));
        }
        extensions.add(extension(Extension.basicConstraints, true, profile.constraints()));
        extensions.add(extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(key))));
        extensions.add(authorityKeyId());
        GeneralNames names = profile.names().encode();
        if (names.getNames().length > 0) {
            extensions.add(extension(Extension.subjectAlternativeName, subject.size() == 0, names));
        }
        if (!profile.domains().isEmpty()) {
            GeneralSubtree[] permitted = profile.domains().stream()
                    .map(domain -> new GeneralSubtree(new GeneralName(GeneralName.dNSName, domain)))
                    .toArray(GeneralSubtree[]::new);
            extensions.add(extension(Extension.nameConstraints, true, new NameConstraints(permitted, null)));
        }
        return sign(subject, key, terms, extensions);
    }

    /** Computes a key ID as Consul does: the SHA-256 hash of the X.509 encoding. */
    public static byte[] keyId(SubjectPublicKeyInfo key) {
        return Digests.sha256().digest(Der.encode(key));
    }

    /** Signs another CA's certificate, so that those who trust only this issuer accept that CA's leaves. */
    public Certificate crossSign(Certificate other, Terms terms) {
        X509CertificateHolder holder = other.holder();
        List<Extension> extensions = new ArrayList<>();
        for (ASN1ObjectIdentifier id : holder.getExtensions().getExtensionOIDs()) {
            if (!id.equals(Extension.authorityKeyIdentifier)) {
                extensions.add(holder.getExtension(id));
            }
        }
        extensions.add(authorityKeyId());
        return certificate(sign(holder.getSubject(), other.key().info(), terms, extensions), terms);
    }

    private X509CertificateHolder sign(
            X500Name subject, SubjectPublicKeyInfo key, Terms terms, List<Extension> extensions) {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                name, terms.serial(), Der.time(terms.notBefore()), Der.time(terms.notAfter()), subject, key);
        try {
            for (Extension extension : extensions) {
                builder.addExtension(extension);
            }
        } catch (IOException e) {
            throw new PkiException("cannot encode a certificate extension", e);
        }
        return builder.build(signers.get());
    }

    private static Certificate certificate(X509CertificateHolder signed, Terms terms) {
        return new Certificate(
                signed,
                terms.notBefore().truncatedTo(ChronoUnit.SECONDS),
                terms.notAfter().truncatedTo(ChronoUnit.SECONDS));
    }

    private Extension authorityKeyId() {
        return extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId));
    }

    private static Extension extension(ASN1ObjectIdentifier id, boolean critical, ASN1Object value) {
        return new Extension(id, critical, Der.encode(value));
    }
}

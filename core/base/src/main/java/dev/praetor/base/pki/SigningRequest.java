package dev.praetor.base.pki;

import java.net.UnknownHostException;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;

/** A certificate signing request (PKCS #10). Immutable. */
public final class SigningRequest {

    private static final String BLOCK = "CERTIFICATE REQUEST";

    private final PKCS10CertificationRequest request;
    private final SubjectKey key;
    private final SubjectNames names;
    private final boolean hasEmail;

    private SigningRequest(PKCS10CertificationRequest request) throws UnknownHostException {
        this.request = request;
        this.key = new SubjectKey(request.getSubjectPublicKeyInfo());
        List<GeneralName> all = SubjectNames.all(request.getRequestedExtensions());
        this.names = SubjectNames.of(all);
        this.hasEmail = all.stream().anyMatch(name -> name.getTagNo() == GeneralName.rfc822Name);
    }

    /** Parses the first PEM block. This is cheap, because it does not {@linkplain #verify verify} the signature. */
    public static SigningRequest parse(String pem) {
        PemBlock block = PemBlock.bounded(pem).getFirst();
        if (!block.type().equals(BLOCK)) {
            throw new PkiException("first PEM-block should be CERTIFICATE REQUEST type");
        }
        return Der.parse(
                "malformed certificate signing request",
                () -> new SigningRequest(new PKCS10CertificationRequest(block.bytes())));
    }

    /** Creates a request with an empty subject, and returns it as PEM. */
    public static String forLeaf(SigningKey key, SubjectNames names) {
        return create(
                key,
                Issuer.EMPTY_NAME,
                new Extension(Extension.subjectAlternativeName, true, Der.encode(names.encode())));
    }

    /**
     * Creates a request for a CA certificate, and returns it as PEM. It has a subject because Consul copies the
     * request's, and a CA without one cannot issue valid certificates.
     */
    public static String forAuthority(SigningKey key, String commonName, String uri) {
        return create(
                key,
                Issuer.name(commonName),
                new Extension(
                        Extension.subjectAlternativeName,
                        true,
                        Der.encode(SubjectNames.ofUri(uri).encode())),
                new Extension(Extension.basicConstraints, true, Der.encode(new BasicConstraints(true))));
    }

    private static String create(SigningKey key, X500Name subject, Extension... extensions) {
        PKCS10CertificationRequest request = new PKCS10CertificationRequestBuilder(
                        subject, key.publicKey().info())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(extensions))
                .build(key.signer());
        return PemBlock.encode(BLOCK, Der.encode(request.toASN1Structure()));
    }

    /** Checks that the sender holds the private key. */
    public void verify() {
        String error = "the signature of the certificate signing request is invalid";
        if (!Der.parse(error, () -> request.isSignatureValid(key.verifier()))) {
            throw new PkiException(error);
        }
    }

    public SubjectKey key() {
        return key;
    }

    public SubjectNames names() {
        return names;
    }

    public boolean hasEmail() {
        return hasEmail;
    }

    public String pem() {
        return PemBlock.encode(BLOCK, Der.encode(request.toASN1Structure()));
    }

    X500Name subject() {
        return request.getSubject();
    }
}

package dev.praetor.interop.client;

import java.io.IOException;
import java.math.BigInteger;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The fields of a certificate, which is signed as it is, however invalid. */
final class CertificateDraft {

    final Map<String, Extension> extensions = new LinkedHashMap<>();
    X500Name subject;
    X500Name issuer;
    KeyPair keys;
    long serial = 1;
    String algorithm = "SHA256withRSA";
    Instant notBefore = Instant.now().minusSeconds(86_400);
    Instant notAfter = Instant.now().plusSeconds(86_400);

    CertificateDraft(String subject, String issuer, KeyPair keys) {
        this.subject = new X500Name(subject);
        this.issuer = new X500Name(issuer);
        this.keys = keys;
    }

    CertificateDraft with(String oid, boolean critical, String hex) {
        extensions.put(
                oid,
                new Extension(
                        new ASN1ObjectIdentifier(oid), critical, HexFormat.of().parseHex(hex)));
        return this;
    }

    /** A certificate without extensions has version 1. */
    byte[] sign(KeyPair issuerKeys) throws IOException, OperatorCreationException {
        JcaContentSignerBuilder builder = new JcaContentSignerBuilder(algorithm);
        if (algorithm.endsWith("MGF1") || algorithm.startsWith("SHA3-")) {
            // The JDK has other names for these.
            builder.setProvider(new BouncyCastleProvider());
        }
        ContentSigner signer = builder.build(issuerKeys.getPrivate());
        List<ASN1Encodable> fields = new ArrayList<>(List.of(
                new ASN1Integer(BigInteger.valueOf(serial)),
                signer.getAlgorithmIdentifier(),
                issuer,
                sequence(List.of(new Time(Date.from(notBefore)), new Time(Date.from(notAfter)))),
                subject,
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded())));
        if (!extensions.isEmpty()) {
            fields.addFirst(new DERTaggedObject(0, new ASN1Integer(2)));
            fields.add(new DERTaggedObject(3, sequence(List.copyOf(extensions.values()))));
        }
        DERSequence content = sequence(fields);
        signer.getOutputStream().write(content.getEncoded());
        return sequence(List.of(content, signer.getAlgorithmIdentifier(), new DERBitString(signer.getSignature())))
                .getEncoded();
    }

    private static DERSequence sequence(List<? extends ASN1Encodable> elements) {
        return new DERSequence(elements.toArray(new ASN1Encodable[0]));
    }
}

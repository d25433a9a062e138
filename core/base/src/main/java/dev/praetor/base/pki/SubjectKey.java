package dev.praetor.base.pki;

import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.operator.ContentVerifier;
import org.bouncycastle.operator.ContentVerifierProvider;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentVerifierProviderBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.jspecify.annotations.Nullable;

/** A public key of a supported type and size. Immutable. */
public final class SubjectKey {

    /** The NIST curves by size. */
    static final Map<Integer, ASN1ObjectIdentifier> CURVES = Map.of(
            224, SECObjectIdentifiers.secp224r1,
            256, SECObjectIdentifiers.secp256r1,
            384, SECObjectIdentifiers.secp384r1,
            521, SECObjectIdentifiers.secp521r1);

    /** These two bound the cost of verifying a signature. */
    private static final int MAX_RSA_BITS = 8192;

    private static final int MAX_RSA_EXPONENT_BITS = 32;
    private static final int MIN_RSA_BITS = 1024;
    private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");

    private final SubjectPublicKeyInfo info;
    private final KeySpec spec;

    SubjectKey(SubjectPublicKeyInfo info) {
        this.info = info;
        this.spec = specOf(info);
    }

    private static KeySpec specOf(SubjectPublicKeyInfo info) {
        ASN1ObjectIdentifier algorithm = info.getAlgorithm().getAlgorithm();
        if (algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            return CURVES.entrySet().stream()
                    .filter(curve -> curve.getValue().equals(info.getAlgorithm().getParameters()))
                    .map(curve -> new KeySpec(KeySpec.EC, curve.getKey()))
                    .findFirst()
                    .orElseThrow(
                            () -> new PkiException("unsupported elliptic curve; use P-224, P-256, P-384 or P-521"));
        }
        if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            RSAPublicKey key = RSAPublicKey.getInstance(info.getPublicKeyData().getOctets());
            int bits = key.getModulus().bitLength();
            if (bits < MIN_RSA_BITS || bits > MAX_RSA_BITS) {
                throw new PkiException(
                        "RSA key has " + bits + " bits; it must have " + MIN_RSA_BITS + " to " + MAX_RSA_BITS);
            }
            if (key.getPublicExponent().bitLength() > MAX_RSA_EXPONENT_BITS) {
                throw new PkiException("RSA public exponent has more than " + MAX_RSA_EXPONENT_BITS + " bits");
            }
            return new KeySpec(KeySpec.RSA, bits);
        }
        if (algorithm.equals(ED25519)) {
            return new KeySpec(KeySpec.ED25519, 256);
        }
        throw new PkiException("unsupported key algorithm " + algorithm + "; use EC, RSA or Ed25519");
    }

    public KeySpec spec() {
        return spec;
    }

    SubjectPublicKeyInfo info() {
        return info;
    }

    byte[] id() {
        return Issuer.keyId(info);
    }

    ContentVerifierProvider verifier() throws IOException, OperatorCreationException, GeneralSecurityException {
        if (spec.type().equals(KeySpec.EC)) {
            return new BcECContentVerifierProviderBuilder(DefaultDigestAlgorithmIdentifierFinder.INSTANCE)
                    .build(PublicKeyFactory.createKey(info));
        }
        // BouncyCastle tests every RSA modulus for primality, which costs far more than verifying a signature.
        String algorithm = spec.type().equals(KeySpec.RSA) ? "RSA" : "Ed25519";
        return new JcaContentVerifierProviderBuilder()
                .build(KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(Der.encode(info))));
    }

    /** Returns whether a signature is this key's ECDSA signature of the message's SHA-256 hash. */
    public boolean verifies(byte[] message, byte[] signature) {
        try {
            return spec.type().equals(KeySpec.EC)
                    && Der.parse("malformed signature", () -> {
                        ContentVerifier verifier =
                                verifier().get(new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256));
                        try (OutputStream out = verifier.getOutputStream()) {
                            out.write(message);
                        }
                        return verifier.verify(signature);
                    });
        } catch (PkiException malformed) {
            return false;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubjectKey key && info.getPublicKeyData().equals(key.info.getPublicKeyData());
    }

    @Override
    public int hashCode() {
        return info.getPublicKeyData().hashCode();
    }
}

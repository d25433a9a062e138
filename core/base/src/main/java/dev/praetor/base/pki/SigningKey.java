package dev.praetor.base.pki;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.DefaultDigestAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.BigIntegers;

/** An EC or RSA private key. Immutable. */
public final class SigningKey {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String EC_BLOCK = "EC PRIVATE KEY";
    private static final String RSA_BLOCK = "RSA PRIVATE KEY";
    private static final String MALFORMED = "malformed private key";

    private final SubjectKey publicKey;
    private final String pem;
    private final SignerFactory signers;

    private interface SignerFactory {
        ContentSigner create() throws OperatorCreationException;
    }

    private SigningKey(SubjectKey publicKey, String pem, SignerFactory signers) {
        this.publicKey = publicKey;
        this.pem = pem;
        this.signers = signers;
    }

    /** Generates a key. An RSA key can take seconds. */
    public static SigningKey generate(KeySpec spec) {
        ASN1ObjectIdentifier curve = SubjectKey.CURVES.get(spec.bits());
        if (spec.type().equals(KeySpec.EC) && curve != null) {
            BigInteger highest = CustomNamedCurves.getByOID(curve).getN().subtract(BigInteger.ONE);
            return ec(curve, BigIntegers.createRandomInRange(BigInteger.ONE, highest, RANDOM));
        }
        String error = "cannot generate a key of type " + spec.type() + " with " + spec.bits() + " bits";
        if (!spec.type().equals(KeySpec.RSA)) {
            throw new PkiException(error);
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(spec.bits(), RANDOM);
            return pkcs8(generator.generateKeyPair().getPrivate().getEncoded());
        } catch (GeneralSecurityException | IOException e) {
            throw new PkiException(error, e);
        }
    }

    /** Parses the first key in a PEM text, in SEC 1, PKCS #1 or PKCS #8 format. */
    public static SigningKey parse(String pem) {
        PemBlock block = PemBlock.bounded(pem).stream()
                .filter(each -> each.type().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new PkiException("no PEM block contains a private key"));
        if (block.encrypted() || block.type().startsWith("ENCRYPTED")) {
            throw new PkiException("encrypted private keys are not supported");
        }
        return Der.parse(MALFORMED, () -> switch (block.type()) {
            case EC_BLOCK -> {
                ECPrivateKey key = ECPrivateKey.getInstance(block.bytes());
                yield ec(ASN1ObjectIdentifier.getInstance(key.getParametersObject()), key.getKey());
            }
            case RSA_BLOCK -> rsa(RSAPrivateKey.getInstance(block.bytes()));
            default -> pkcs8(block.bytes());
        });
    }

    private static SigningKey pkcs8(byte[] der) throws IOException, GeneralSecurityException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(der);
        AlgorithmIdentifier algorithm = info.getPrivateKeyAlgorithm();
        if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)) {
            return rsa(RSAPrivateKey.getInstance(info.parsePrivateKey()));
        }
        if (!algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            throw new PkiException("the private key must be an EC or RSA key");
        }
        return ec(
                ASN1ObjectIdentifier.getInstance(algorithm.getParameters()),
                ECPrivateKey.getInstance(info.parsePrivateKey()).getKey());
    }

    private static SigningKey ec(ASN1ObjectIdentifier curve, BigInteger secret) {
        if (!SubjectKey.CURVES.containsValue(curve)) {
            throw new PkiException("unsupported elliptic curve " + curve);
        }
        ECDomainParameters domain = new ECDomainParameters(CustomNamedCurves.getByOID(curve));
        ECPrivateKeyParameters key = new ECPrivateKeyParameters(secret, domain);
        byte[] point =
                new FixedPointCombMultiplier().multiply(domain.getG(), secret).getEncoded(false);
        SubjectPublicKeyInfo info =
                new SubjectPublicKeyInfo(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), point);
        int bits = domain.getN().bitLength();
        // Like Go, match the hash to the curve.
        AlgorithmIdentifier signature = new AlgorithmIdentifier(
                switch (bits) {
                    case 521 -> X9ObjectIdentifiers.ecdsa_with_SHA512;
                    case 384 -> X9ObjectIdentifiers.ecdsa_with_SHA384;
                    default -> X9ObjectIdentifiers.ecdsa_with_SHA256;
                });
        AlgorithmIdentifier digest = DefaultDigestAlgorithmIdentifierFinder.INSTANCE.find(signature);
        return new SigningKey(
                new SubjectKey(info),
                PemBlock.encode(EC_BLOCK, Der.encode(new ECPrivateKey(bits, secret, info.getPublicKeyData(), curve))),
                () -> new BcECContentSignerBuilder(signature, digest)
                        .setSecureRandom(RANDOM)
                        .build(key));
    }

    /** RSA uses the JDK, whose arithmetic has intrinsics. */
    private static SigningKey rsa(RSAPrivateKey key) throws IOException, GeneralSecurityException {
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
        SubjectKey publicKey = new SubjectKey(
                new SubjectPublicKeyInfo(algorithm, new RSAPublicKey(key.getModulus(), key.getPublicExponent())));
        PrivateKey jdkKey = KeyFactory.getInstance("RSA")
                .generatePrivate(new PKCS8EncodedKeySpec(Der.encode(new PrivateKeyInfo(algorithm, key))));
        return new SigningKey(
                publicKey,
                PemBlock.encode(RSA_BLOCK, Der.encode(key)),
                () -> new JcaContentSignerBuilder("SHA256withRSA").build(jdkKey));
    }

    public SubjectKey publicKey() {
        return publicKey;
    }

    /** Returns the key in SEC 1 or PKCS #1 format, as Consul stores it. */
    public String pem() {
        return pem;
    }

    /** Signs a message. {@link SubjectKey#verifies} accepts the result if this is a P-256 key. */
    public byte[] sign(byte[] message) {
        ContentSigner signer = signer();
        try (OutputStream out = signer.getOutputStream()) {
            out.write(message);
        } catch (IOException e) {
            throw new PkiException("cannot sign the message", e);
        }
        return signer.getSignature();
    }

    ContentSigner signer() {
        try {
            return signers.create();
        } catch (OperatorCreationException e) {
            throw new PkiException("cannot sign with this " + publicKey.spec().type() + " key", e);
        }
    }
}

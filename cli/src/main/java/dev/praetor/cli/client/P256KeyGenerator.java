package dev.praetor.cli.client;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;

/** Adapts Bouncy Castle's key generation for {@link P256Provider}. The keys are the JDK's. Not thread-safe. */
final class P256KeyGenerator extends KeyPairGeneratorSpi {

    private SecureRandom random = new SecureRandom();

    @Override
    public void initialize(int bits, SecureRandom random) {
        throw new InvalidParameterException("only the parameters of P-256 are supported");
    }

    @Override
    public void initialize(AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidAlgorithmParameterException {
        if (!P256.matches(parameters)) {
            throw new InvalidAlgorithmParameterException("only the parameters of P-256 are supported");
        }
        this.random = random;
    }

    @Override
    public KeyPair generateKeyPair() {
        ECKeyPairGenerator generator = new ECKeyPairGenerator();
        generator.init(new ECKeyGenerationParameters(P256.DOMAIN, random));
        AsymmetricCipherKeyPair pair = generator.generateKeyPair();
        ECPublicKeyParameters publicKey = (ECPublicKeyParameters) pair.getPublic();
        ECPoint point = new ECPoint(
                publicKey.getQ().getAffineXCoord().toBigInteger(),
                publicKey.getQ().getAffineYCoord().toBigInteger());
        BigInteger secret = ((ECPrivateKeyParameters) pair.getPrivate()).getD();
        try {
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new ECPublicKeySpec(point, P256.SPEC)),
                    keys.generatePrivate(new ECPrivateKeySpec(secret, P256.SPEC)));
        } catch (GeneralSecurityException e) {
            throw new ProviderException(e);
        }
    }
}

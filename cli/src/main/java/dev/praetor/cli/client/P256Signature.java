package dev.praetor.cli.client;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureSpi;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;

/** Adapts Bouncy Castle's ECDSA with SHA-256 for {@link P256Provider}. Not thread-safe. */
final class P256Signature extends SignatureSpi {

    private final DSADigestSigner signer = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());

    @Override
    protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
        if (!(key instanceof ECPublicKey elliptic) || !P256.matches(elliptic.getParams())) {
            throw new InvalidKeyException("not a P-256 key");
        }
        ECPoint point = elliptic.getW();
        try {
            signer.init(
                    false,
                    new ECPublicKeyParameters(
                            P256.DOMAIN.getCurve().createPoint(point.getAffineX(), point.getAffineY()), P256.DOMAIN));
        } catch (IllegalArgumentException notOnCurve) {
            throw new InvalidKeyException(notOnCurve);
        }
    }

    @Override
    protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
        if (!(key instanceof ECPrivateKey elliptic) || !P256.matches(elliptic.getParams())) {
            throw new InvalidKeyException("not a P-256 key");
        }
        try {
            signer.init(true, new ECPrivateKeyParameters(elliptic.getS(), P256.DOMAIN));
        } catch (IllegalArgumentException outOfRange) {
            throw new InvalidKeyException(outOfRange);
        }
    }

    @Override
    protected void engineUpdate(byte next) {
        signer.update(next);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
        signer.update(bytes, offset, length);
    }

    @Override
    protected byte[] engineSign() {
        return signer.generateSignature();
    }

    @Override
    protected boolean engineVerify(byte[] signature) {
        return signer.verifySignature(signature);
    }

    @Override
    @SuppressWarnings("deprecation") // The method is abstract.
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }

    @Override
    @SuppressWarnings("deprecation") // The method is abstract.
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }
}

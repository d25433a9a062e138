package dev.praetor.server.auth.method;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/** Signs tokens for tests with a fresh key. */
record Signer(String algorithm, KeyPair keys) {

    static Signer of(String algorithm) {
        try {
            String type = algorithm.startsWith("E") ? algorithm.equals("EdDSA") ? "Ed25519" : "EC" : "RSA";
            KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
            if (type.equals("EC")) {
                generator.initialize(new ECGenParameterSpec(
                        switch (algorithm) {
                            case "ES256" -> "secp256r1";
                            case "ES384" -> "secp384r1";
                            default -> "secp521r1";
                        }));
            }
            if (type.equals("RSA")) {
                // The default size takes seconds to generate.
                generator.initialize(2048);
            }
            return new Signer(algorithm, generator.generateKeyPair());
        } catch (GeneralSecurityException unknown) {
            throw new IllegalArgumentException(algorithm, unknown);
        }
    }

    /** Returns the public key as PEM. */
    String pem() {
        String encoded = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(keys.getPublic().getEncoded());
        return "-----BEGIN PUBLIC KEY-----\n" + encoded + "\n-----END PUBLIC KEY-----\n";
    }

    /** Returns the public key as a JWK. */
    String jwk(String id) {
        try {
            PublicJsonWebKey key = PublicJsonWebKey.Factory.newPublicJwk(keys.getPublic());
            key.setKeyId(id);
            return key.toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY);
        } catch (JoseException unusable) {
            throw new IllegalArgumentException(algorithm, unusable);
        }
    }

    /** Signs a token. Single quotes in the claims become double quotes. */
    String token(String claims) {
        return token(claims, "");
    }

    /** Signs a token with a key ID. */
    String token(String claims, String keyId) {
        return token(algorithm, claims, keyId);
    }

    String token(String usedAlgorithm, String claims, String keyId) {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(usedAlgorithm);
        if (!keyId.isEmpty()) {
            signature.setKeyIdHeaderValue(keyId);
        }
        signature.setPayload(claims.replace('\'', '"'));
        signature.setKey(keys.getPrivate());
        try {
            return signature.getCompactSerialization();
        } catch (JoseException unusable) {
            throw new IllegalArgumentException(claims, unusable);
        }
    }
}

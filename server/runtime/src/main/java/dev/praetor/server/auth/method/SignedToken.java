package dev.praetor.server.auth.method;

import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/**
 * A compact JWS (RFC 7515), parsed but not yet verified.
 *
 * @param text the token without whitespace
 * @param algorithm the claimed signature algorithm, or empty
 * @param keyId the claimed key ID, or empty
 * @param payload the signed content
 */
record SignedToken(String text, String algorithm, String keyId, byte[] payload) {

    /** Public-key algorithms only. Unsigned and HMAC tokens prove nothing here. */
    private static final AlgorithmConstraints PUBLIC_KEY_ALGORITHMS = new AlgorithmConstraints(
            ConstraintType.PERMIT,
            AlgorithmIdentifiers.RSA_USING_SHA256,
            AlgorithmIdentifiers.RSA_USING_SHA384,
            AlgorithmIdentifiers.RSA_USING_SHA512,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
            AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
            AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
            AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
            AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512,
            AlgorithmIdentifiers.EDDSA);

    private static final byte[] NO_HEADER = {'{', '}'};

    /**
     * @throws MethodException with Go's message if the token is malformed
     */
    static SignedToken parse(String token) throws MethodException {
        String text = token.replaceAll("\\s", "");
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            throw new MethodException("go-jose/go-jose: compact JWS format must have three parts");
        }
        byte[] head = decodePart(parts[0]);
        JsonObject header = JsonObject.parse(head.length == 0 ? NO_HEADER : head, "jose.rawHeader");
        byte[] payload = decodePart(parts[1]);
        decodePart(parts[2]);
        return new SignedToken(text, header.text("alg"), header.text("kid"), payload);
    }

    private static byte[] decodePart(String part) throws MethodException {
        for (int at = 0; at < part.length(); at++) {
            char character = part.charAt(at);
            boolean valid = character < 0x80 && Character.isLetterOrDigit(character)
                    || character == '-'
                    || character == '_'
                    || character == '=' && at >= part.length() - 2;
            if (!valid) {
                throw new MethodException("illegal base64 data at input byte " + at);
            }
        }
        try {
            return Base64.getUrlDecoder().decode(part);
        } catch (IllegalArgumentException incomplete) {
            throw new MethodException("illegal base64 data at input byte " + Math.max(0, part.length() - 1));
        }
    }

    /** Verifies the signature with a key. */
    boolean isSignedBy(PublicKey key) {
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setAlgorithmConstraints(PUBLIC_KEY_ALGORITHMS);
            signature.setCompactSerialization(text);
            if (signature.getHeaders().getObjectHeaderValue("b64") != null) {
                // The library supports unencoded payloads (RFC 7797), but Consul does not.
                return false;
            }
            signature.setKey(key);
            // Consul accepts RSA keys under 2,048 bits, which the library's validation rejects.
            signature.setDoKeyValidation(!(key instanceof RSAPublicKey));
            return signature.verifySignature();
        } catch (JoseException unusable) {
            return false;
        }
    }

    /** Whether any of the keys verifies the signature. If the token has a key ID, only matching keys are tried. */
    boolean isSignedByAny(List<TrustedKey> keys) {
        return keys.stream()
                .filter(key -> keyId.isEmpty() || keyId.equals(key.id()))
                .anyMatch(key -> isSignedBy(key.key()));
    }
}

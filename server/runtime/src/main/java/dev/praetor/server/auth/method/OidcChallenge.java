package dev.praetor.server.auth.method;

import dev.praetor.base.Digests;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.random.RandomGenerator;

/**
 * The random values that tie the steps of one OIDC login together.
 *
 * @param state identifies the login in the provider's redirect
 * @param nonce must appear in the ID token
 * @param codeVerifier the PKCE secret (RFC 7636), which only the token endpoint receives
 */
public record OidcChallenge(String state, String nonce, String codeVerifier, String redirectUri) {

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final int RANDOM_BYTES = 32;

    /** Generates the values of a new login. The generator must be cryptographically secure. */
    public static OidcChallenge generate(RandomGenerator random, String redirectUri) {
        return new OidcChallenge(randomText(random), randomText(random), randomText(random), redirectUri);
    }

    private static String randomText(RandomGenerator random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return BASE64.encodeToString(bytes);
    }

    /** Returns the SHA-256 hash of a string in unpadded base64url, which is PKCE's S256 transformation. */
    public static String hash(String text) {
        return BASE64.encodeToString(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "OidcChallenge[redirectUri=" + redirectUri + "]";
    }
}

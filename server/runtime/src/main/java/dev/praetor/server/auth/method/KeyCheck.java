package dev.praetor.server.auth.method;

import org.jspecify.annotations.Nullable;

/**
 * Verifies tokens with static keys or a JWKS URL.
 *
 * @param source the published keys; {@code null} if the Config holds static keys
 */
record KeyCheck(JwtSettings settings, @Nullable KeySource source) implements TokenCheck {

    @Override
    public Claims verify(String token, long now) throws MethodException {
        Claims claims = source == null ? verifyWithStaticKeys(token) : verifyWithJwks(token, source);
        Lifetime lifetime = Lifetime.of(claims, settings);
        try {
            if (!settings.boundIssuer().isEmpty() && !settings.boundIssuer().equals(claims.issuer())) {
                throw new MethodException("go-jose/go-jose/jwt: validation failed, invalid issuer claim (iss)");
            }
            lifetime.check(now, settings);
            checkAudience(claims);
        } catch (MethodException invalid) {
            throw new MethodException("error validating claims: " + invalid.text());
        }
        return claims;
    }

    private void checkAudience(Claims claims) throws MethodException {
        if (settings.boundAudiences().isEmpty() && !claims.audience().isEmpty()) {
            throw new MethodException("audience claim found in JWT but no audiences are bound");
        }
        settings.checkAudience(claims);
    }

    private Claims verifyWithStaticKeys(String token) throws MethodException {
        SignedToken signed;
        try {
            signed = SignedToken.parse(token);
        } catch (MethodException malformed) {
            throw new MethodException("error parsing token: " + malformed.text());
        }
        if (settings.publicKeys().stream().anyMatch(signed::isSignedBy)) {
            try {
                return Claims.parse(signed.payload());
            } catch (MethodException malformed) {
                // Consul also reports this as a signature failure.
            }
        }
        throw new MethodException("no known key successfully validated the token signature");
    }

    private static Claims verifyWithJwks(String token, KeySource source) throws MethodException {
        SignedToken signed;
        try {
            signed = SignedToken.parse(token);
        } catch (MethodException malformed) {
            throw new MethodException("error verifying token: oidc: malformed jwt: " + malformed.text());
        }
        try {
            source.verify(signed);
        } catch (MethodException unverified) {
            throw new MethodException("error verifying token: " + unverified.text());
        }
        try {
            return Claims.parse(signed.payload());
        } catch (MethodException malformed) {
            throw new MethodException("failed to unmarshal claims: " + malformed.text());
        }
    }
}

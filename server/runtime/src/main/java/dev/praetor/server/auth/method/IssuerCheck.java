package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebResponse;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Verifies tokens from an issuer that supports OpenID Connect Discovery 1.0. The issuer's clock may be up to five
 * minutes ahead.
 *
 * @param algorithms the allowed signature algorithms
 * @param discovery the issuer's discovery document
 */
record IssuerCheck(JwtSettings settings, List<String> algorithms, KeySource source, JsonObject discovery)
        implements TokenCheck {

    private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";
    private static final String GOOGLE = "accounts.google.com";
    private static final long SKEW_MILLIS = 300_000;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss '+0000 UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * @throws MethodException with Consul's message if discovery fails
     */
    static IssuerCheck of(JwtSettings settings, KeyDocuments documents, Clock clock) throws MethodException {
        WebResponse response;
        try {
            Url url = MethodUrls.parse(settings.discoveryUrl());
            response = documents.get(url.with(DISCOVERY_PATH, url.query()));
        } catch (IOException failed) {
            throw new MethodException(String.valueOf(failed.getMessage()));
        }
        if (response.code() != 200) {
            throw new MethodException(response.status() + ": " + response.excerpt());
        }
        JsonObject document;
        String issuer;
        String keys;
        try {
            document = JsonObject.parse(response.body(), "oidc.providerJSON");
            issuer = document.text("issuer");
            keys = document.text("jwks_uri");
        } catch (MethodException malformed) {
            throw new MethodException("oidc: failed to decode provider discovery object: "
                    + KeyDocuments.describeParseError(response, malformed.text()));
        }
        if (!issuer.equals(settings.discoveryUrl())) {
            throw new MethodException("oidc: issuer did not match the issuer returned by provider, expected "
                    + GoQuote.quote(Url.redacted(settings.discoveryUrl())) + " got "
                    + GoQuote.quote(Url.redacted(issuer)));
        }
        return new IssuerCheck(
                settings, algorithms(settings, document), new KeySource(documents, keys, clock), document);
    }

    /** Returns the configured algorithms, or else the issuer's supported ones, or else RS256. */
    private static List<String> algorithms(JwtSettings settings, JsonObject document) {
        if (!settings.algorithms().isEmpty()) {
            return settings.algorithms();
        }
        Object advertised = document.get("id_token_signing_alg_values_supported");
        List<String> supported = (advertised instanceof List<?> list ? list : List.of())
                .stream()
                        .map(String::valueOf)
                        .filter(name -> JwtSettings.ALGORITHMS.contains(name) || name.equals("EdDSA"))
                        .toList();
        return supported.isEmpty() ? List.of("RS256") : supported;
    }

    @Override
    public Claims verify(String token, long now) throws MethodException {
        Claims claims;
        try {
            SignedToken signed = parse(token);
            claims = claims(signed);
            checkOrigin(claims, now);
            if (!algorithms.contains(signed.algorithm())) {
                throw new MethodException("oidc: id token signed with unsupported algorithm, expected "
                        + algorithms.stream().map(GoQuote::quote).collect(Collectors.joining(" ", "[", "]")) + " got "
                        + GoQuote.quote(signed.algorithm()));
            }
            verifySignature(signed);
        } catch (MethodException invalid) {
            throw new MethodException("error validating signature: " + invalid.text());
        }
        try {
            settings.checkAudience(claims);
        } catch (MethodException invalid) {
            throw new MethodException("error validating claims: " + invalid.text());
        }
        return claims;
    }

    /**
     * Verifies a signed UserInfo response (OpenID Connect Core 1.0, section 5.3.2). Its issuer and audience may be
     * absent, and its algorithm is registered separately from the ID token's.
     */
    Claims verifyUserInfo(String token, String clientId) throws MethodException {
        try {
            SignedToken signed = parse(token);
            verifySignature(signed);
            Claims claims = claims(signed);
            if (!claims.issuer().isEmpty() && !isSameIssuer(settings.discoveryUrl(), claims.issuer())) {
                throw new MethodException("it has another issuer, " + GoQuote.quote(claims.issuer()));
            }
            if (!claims.audience().isEmpty() && !claims.audience().contains(clientId)) {
                throw new MethodException("its audience is not the client " + GoQuote.quote(clientId));
            }
            return claims;
        } catch (MethodException invalid) {
            throw new MethodException("invalid UserInfo response: " + invalid.text());
        }
    }

    private static SignedToken parse(String token) throws MethodException {
        int parts = token.split("\\.", -1).length;
        if (parts != 3) {
            throw new MethodException("oidc: malformed jwt: oidc: malformed jwt, expected 3 parts got " + parts);
        }
        try {
            return SignedToken.parse(token);
        } catch (MethodException malformed) {
            throw new MethodException("oidc: malformed jwt: " + malformed.text());
        }
    }

    private static Claims claims(SignedToken signed) throws MethodException {
        try {
            return Claims.parseIdToken(signed.payload());
        } catch (MethodException malformed) {
            throw new MethodException("oidc: failed to unmarshal claims: " + malformed.text());
        }
    }

    private void checkOrigin(Claims claims, long now) throws MethodException {
        if (!isSameIssuer(settings.discoveryUrl(), claims.issuer())) {
            throw new MethodException("oidc: id token issued by a different provider, expected "
                    + GoQuote.quote(Url.redacted(settings.discoveryUrl())) + " got " + GoQuote.quote(claims.issuer()));
        }
        if (claims.expiry() < Math.ceilDiv(now, 1_000L)) {
            throw new MethodException("oidc: token is expired (Token Expiry: " + formatTime(claims.expiry()) + ")");
        }
        if (claims.notBefore() > Math.floorDiv(now + SKEW_MILLIS, 1_000L)) {
            throw new MethodException("oidc: current time " + formatTime(Math.floorDiv(now, 1_000L))
                    + " before the nbf (not before) time: " + formatTime(claims.notBefore()));
        }
    }

    /** Google documents both spellings of its issuer; no other issuer may omit the scheme. */
    static boolean isSameIssuer(String expected, String claimed) {
        return claimed.equals(expected) || expected.equals("https://" + GOOGLE) && claimed.equals(GOOGLE);
    }

    private void verifySignature(SignedToken signed) throws MethodException {
        try {
            source.verify(signed);
        } catch (MethodException unverified) {
            throw new MethodException("failed to verify signature: " + unverified.text());
        }
    }

    private static String formatTime(long seconds) {
        long maxSeconds = 253_402_300_799L;
        return TIME.format(Instant.ofEpochSecond(Math.clamp(seconds, -maxSeconds, maxSeconds)));
    }
}

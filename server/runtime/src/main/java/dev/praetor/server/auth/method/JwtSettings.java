package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The Config of a {@code jwt} auth method. Exactly one of the three key sources is set. Leeways are in nanoseconds: 0
 * selects the default, and a negative value disables the leeway.
 *
 * @param publicKeys static keys
 * @param keysUrl the JWKS URL, or empty
 * @param discoveryUrl the OIDC discovery URL, or empty
 * @param trusted the CAs to trust for that URL; {@code null} for those of the system and the JDK
 * @param algorithms signature algorithms, for {@code discoveryUrl} only; empty to use the issuer's list
 * @param boundIssuer empty to accept any issuer
 * @param values value names by claim
 * @param lists list names by claim
 */
record JwtSettings(
        List<PublicKey> publicKeys,
        String keysUrl,
        String discoveryUrl,
        @Nullable List<X509Certificate> trusted,
        List<String> algorithms,
        List<String> boundAudiences,
        String boundIssuer,
        Map<String, String> values,
        Map<String, String> lists,
        long expirationLeeway,
        long notBeforeLeeway,
        long clockSkewLeeway) {

    /** The supported signature algorithms. */
    static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512");

    private static final String DURATION = "time.Duration";

    /**
     * @throws MethodException with Consul's message for errors that can be found without a network request
     */
    static JwtSettings of(Map<String, @Nullable Object> config) throws MethodException {
        return read(new ConfigReader(config));
    }

    /** Reads the remaining keys and finishes the reader. */
    static JwtSettings read(ConfigReader reader) throws MethodException {
        List<String> pems = reader.strings("JWTValidationPubKeys");
        String keysUrl = reader.string("JWKSURL");
        String jwksCaPem = reader.string("JWKSCACert");
        String discoveryUrl = reader.string("OIDCDiscoveryURL");
        String discoveryCaPem = reader.string("OIDCDiscoveryCACert");
        List<String> algorithms = reader.strings("JWTSupportedAlgs");
        List<String> audiences = reader.strings("BoundAudiences");
        String issuer = reader.string("BoundIssuer");
        Map<String, String> values = reader.stringMap("ClaimMappings");
        Map<String, String> lists = reader.stringMap("ListClaimMappings");
        long expiration = reader.integer("ExpirationLeeway", DURATION);
        long notBefore = reader.integer("NotBeforeLeeway", DURATION);
        long skew = reader.integer("ClockSkewLeeway", DURATION);
        reader.finish();
        if ((pems.isEmpty() ? 0 : 1) + (keysUrl.isEmpty() ? 0 : 1) + (discoveryUrl.isEmpty() ? 0 : 1) != 1) {
            throw new MethodException("exactly one of 'JWTValidationPubKeys', 'JWKSURL', or 'OIDCDiscoveryURL' must be "
                    + "set for type \"jwt\"");
        }
        List<X509Certificate> trusted = null;
        if (!jwksCaPem.isEmpty()) {
            trusted = parseCas("JWKSCACert", jwksCaPem, "JWKSURL", keysUrl);
        }
        List<PublicKey> keys = keys(pems);
        if (!discoveryCaPem.isEmpty()) {
            trusted = parseCas("OIDCDiscoveryCACert", discoveryCaPem, "OIDCDiscoveryURL", discoveryUrl);
        }
        checkAlgorithms(algorithms);
        checkUniqueNames("ClaimMappings", values.values());
        checkUniqueNames("ListClaimMappings", lists.values());
        return new JwtSettings(
                keys,
                keysUrl,
                discoveryUrl,
                trusted,
                algorithms,
                audiences,
                issuer,
                values,
                lists,
                expiration,
                notBefore,
                skew);
    }

    private static List<PublicKey> keys(List<String> pems) throws MethodException {
        List<PublicKey> keys = new ArrayList<>();
        for (String pem : pems) {
            try {
                keys.add(ConfiguredKeys.key(pem));
            } catch (MethodException malformed) {
                throw new MethodException(
                        "error parsing public key JWTValidationPubKeys[" + keys.size() + "]: " + malformed.text());
            }
        }
        return keys;
    }

    private static List<X509Certificate> parseCas(String name, String pem, String urlName, String url)
            throws MethodException {
        if (url.isEmpty()) {
            throw new MethodException("'" + name + "' should not be set unless '" + urlName + "' is set");
        }
        List<X509Certificate> certificates = List.of();
        try {
            certificates = ConfiguredKeys.certificates(pem);
        } catch (MethodException malformed) {
            // Reported below.
        }
        if (certificates.isEmpty()) {
            throw new MethodException("error checking " + name + ": could not parse CA PEM value successfully");
        }
        return certificates;
    }

    private static void checkAlgorithms(List<String> algorithms) throws MethodException {
        for (String algorithm : algorithms) {
            if (!ALGORITHMS.contains(algorithm)) {
                throw new MethodException("Invalid supported algorithm: " + algorithm);
            }
        }
    }

    private static void checkUniqueNames(String setting, Collection<String> names) throws MethodException {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(name)) {
                throw new MethodException(setting + " contains multiple mappings for key " + GoQuote.quote(name));
            }
        }
    }

    /**
     * @throws MethodException with Consul's message if the token is for another audience
     */
    void checkAudience(Claims claims) throws MethodException {
        if (!boundAudiences.isEmpty() && boundAudiences.stream().noneMatch(claims.audience()::contains)) {
            throw new MethodException("aud claim does not match any bound audience");
        }
    }
}

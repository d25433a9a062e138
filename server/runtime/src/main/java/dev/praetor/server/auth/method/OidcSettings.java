package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Config of an {@code oidc} auth method.
 *
 * @param jwt the discovery, audience and claim settings that it shares with the {@code jwt} type
 * @param scopes the scopes to request in addition to {@code openid}
 * @param verbose whether to log the claims of each login at the debug level
 */
record OidcSettings(
        JwtSettings jwt,
        String clientId,
        String clientSecret,
        List<String> scopes,
        List<String> acrValues,
        List<String> redirectUris,
        boolean usePkce,
        boolean verbose) {

    /** Consul's Go client sends these keys with zero values for both types. */
    private static final List<String> JWT_ONLY = List.of(
            "JWKSURL",
            "JWKSCACert",
            "JWTValidationPubKeys",
            "BoundIssuer",
            "ExpirationLeeway",
            "NotBeforeLeeway",
            "ClockSkewLeeway");

    /** Features of Consul Enterprise, whose keys current Go clients send with zero values. */
    private static final List<String> UNSUPPORTED =
            List.of("OIDCClientAssertion", "OIDCLogoutURL", "OIDCPostLogoutRedirectURIs");

    /**
     * @throws MethodException for errors that can be found without a network request
     */
    static OidcSettings of(Map<String, @Nullable Object> config) throws MethodException {
        ConfigReader reader = new ConfigReader(config);
        for (String key : List.of("OIDCDiscoveryURL", "OIDCClientID", "OIDCClientSecret", "AllowedRedirectURIs")) {
            if (!reader.isSet(key)) {
                throw new MethodException("'" + key + "' must be set for type \"oidc\"");
            }
        }
        for (String key : JWT_ONLY) {
            if (reader.isSet(key)) {
                throw new MethodException("'" + key + "' must not be set for type \"oidc\"");
            }
        }
        for (String key : UNSUPPORTED) {
            if (reader.isSet(key)) {
                throw new MethodException("'" + key + "' is not supported; remove it");
            }
            reader.skip(key);
        }
        String clientId = reader.string("OIDCClientID");
        String clientSecret = reader.string("OIDCClientSecret");
        List<String> scopes = reader.strings("OIDCScopes");
        List<String> acrValues = reader.strings("OIDCACRValues");
        List<String> redirectUris = reader.strings("AllowedRedirectURIs");
        boolean usePkce = reader.flag("OIDCClientUsePKCE", true);
        boolean verbose = reader.flag("VerboseOIDCLogging");
        JwtSettings jwt = JwtSettings.read(reader);
        for (String uri : redirectUris) {
            // RFC 6749, section 3.1.2.
            if (MethodUrls.parse(uri).scheme().isEmpty() || uri.contains("#")) {
                throw new MethodException("'AllowedRedirectURIs' must contain absolute URIs without a fragment, got "
                        + GoQuote.quote(Url.redacted(uri)));
            }
        }
        return new OidcSettings(jwt, clientId, clientSecret, scopes, acrValues, redirectUris, usePkce, verbose);
    }

    /** Omits the client secret. */
    @Override
    public String toString() {
        return "OidcSettings[clientId=" + clientId + "]";
    }
}

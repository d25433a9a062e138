package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.Url;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.http.WebRequest;
import dev.praetor.base.http.WebResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the endpoints of an OpenID Connect provider. Follows no redirects, because requests carry secrets. Blocking and
 * thread-safe.
 */
final class OidcProvider {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** Providers may echo the request in an error, so only a well-formed error code is ever reported. */
    private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,64}");

    private final OidcSettings settings;
    private final WebClient client;
    private final Url authorizationEndpoint;
    private final Url tokenEndpoint;
    private final @Nullable Url userInfoEndpoint;
    private final boolean supportsBasicAuth;

    /** The response of the token endpoint. The access token may be empty. */
    record Tokens(String idToken, String accessToken) {

        @Override
        public String toString() {
            return "Tokens";
        }
    }

    /**
     * @throws MethodException if the discovery document lacks an endpoint or has an unusable one
     */
    OidcProvider(OidcSettings settings, JsonObject discovery, WebClient client) throws MethodException {
        this.settings = settings;
        this.client = client;
        boolean secure = MethodUrls.parse(settings.jwt().discoveryUrl()).isSecure();
        authorizationEndpoint = endpoint(discovery, "authorization_endpoint", secure);
        tokenEndpoint = endpoint(discovery, "token_endpoint", secure);
        userInfoEndpoint =
                discovery.text("userinfo_endpoint").isEmpty() ? null : endpoint(discovery, "userinfo_endpoint", secure);
        supportsBasicAuth = !(discovery.get("token_endpoint_auth_methods_supported") instanceof List<?> methods)
                || methods.contains("client_secret_basic");
    }

    private static Url endpoint(JsonObject discovery, String name, boolean secure) throws MethodException {
        String text = discovery.text(name);
        Url url = MethodUrls.parse(text);
        boolean allowed = url.isSecure() || (!secure && url.scheme().equals("http"));
        if (!allowed || url.host().isEmpty()) {
            throw new MethodException("the provider's " + name + " must be an " + (secure ? "https" : "http or https")
                    + " URL, got " + GoQuote.quote(Url.redacted(text)));
        }
        return url;
    }

    /** Returns the URL at which the user signs in. */
    String authUrl(OidcChallenge challenge) {
        Map<String, String> query = new TreeMap<>();
        query.put("response_type", "code");
        query.put("client_id", settings.clientId());
        query.put("redirect_uri", challenge.redirectUri());
        query.put(
                "scope",
                Stream.concat(Stream.of("openid"), settings.scopes().stream())
                        .distinct()
                        .collect(Collectors.joining(" ")));
        query.put("state", challenge.state());
        query.put("nonce", challenge.nonce());
        if (!settings.acrValues().isEmpty()) {
            query.put("acr_values", String.join(" ", settings.acrValues()));
        }
        if (settings.usePkce()) {
            query.put("code_challenge", OidcChallenge.hash(challenge.codeVerifier()));
            query.put("code_challenge_method", "S256");
        }
        Url url = authorizationEndpoint;
        return url.scheme() + "://" + url.authority() + url.requestTarget()
                + (url.query().isEmpty() ? "?" : "&") + encode(query);
    }

    /**
     * Redeems an authorization code.
     *
     * @throws MethodException if the provider rejects the code
     * @throws IOException if the provider is unreachable or fails
     */
    Tokens redeem(OidcChallenge challenge, String code) throws MethodException, IOException {
        WebResponse response = requestTokens(challenge, code, supportsBasicAuth);
        if (supportsBasicAuth && response.code() != 200) {
            // Some providers advertise both methods, but allow only one per client. Their errors vary.
            WebResponse retried = requestTokens(challenge, code, false);
            response = retried.code() == 401 || errorCode(retried).equals("invalid_client") ? response : retried;
        }
        if (response.code() != 200) {
            String reason = ("status " + response.code() + " " + errorCode(response)).strip();
            if (response.code() / 100 == 4 && response.code() != 429) {
                throw new MethodException("the provider rejected the authorization code: " + reason);
            }
            throw new IOException("the token endpoint responded with " + reason);
        }
        JsonObject body = parseOrEmpty(response);
        if (!(body.get("id_token") instanceof String idToken)) {
            throw new IOException("the response of the token endpoint contains no ID token");
        }
        return new Tokens(idToken, body.get("access_token") instanceof String accessToken ? accessToken : "");
    }

    private WebResponse requestTokens(OidcChallenge challenge, String code, boolean basicAuth) throws IOException {
        Map<String, String> form = new TreeMap<>();
        form.put("grant_type", "authorization_code");
        form.put("code", code);
        form.put("redirect_uri", challenge.redirectUri());
        if (settings.usePkce()) {
            form.put("code_verifier", challenge.codeVerifier());
        }
        Map<String, List<String>> headers = new HashMap<>();
        headers.put("Content-Type", List.of("application/x-www-form-urlencoded"));
        headers.put("Accept", List.of("application/json"));
        if (basicAuth) {
            // RFC 6749, section 2.3.1, escapes both parts before base64.
            byte[] pair = (escape(settings.clientId()) + ":" + escape(settings.clientSecret()))
                    .getBytes(StandardCharsets.US_ASCII);
            headers.put("Authorization", List.of("Basic " + Base64.getEncoder().encodeToString(pair)));
        } else {
            form.put("client_id", settings.clientId());
            form.put("client_secret", settings.clientSecret());
        }
        return client.call(WebRequest.post(tokenEndpoint, headers, encode(form)));
    }

    /**
     * Returns the claims of the UserInfo endpoint, where some providers put groups and profile data. Returns none if
     * the provider has no such endpoint or denies access to it.
     *
     * @throws IOException if the endpoint is unreachable or fails, because binding rules must not see partial claims
     * @throws MethodException if a signed response is invalid
     */
    Map<String, @Nullable Object> userInfo(String accessToken, IssuerCheck issuer) throws MethodException, IOException {
        if (userInfoEndpoint == null || accessToken.isEmpty()) {
            return Map.of();
        }
        WebResponse response = client.call(WebRequest.get(
                userInfoEndpoint,
                Map.of(
                        "Authorization",
                        List.of("Bearer " + accessToken),
                        "Accept",
                        List.of("application/json, application/jwt"))));
        if (response.code() >= 500 || response.code() == 429) {
            throw new IOException("the UserInfo endpoint responded with status " + response.code());
        }
        if (response.code() == 200 && response.header("content-type").matches("(?i)application/jwt *(;.*)?")) {
            return issuer.verifyUserInfo(response.text().strip(), settings.clientId())
                    .all();
        }
        Map<String, @Nullable Object> claims =
                response.code() == 200 ? parseOrEmpty(response).members() : Map.of();
        if (claims.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("status", response.code())
                    .log("the OIDC UserInfo endpoint returned no claims; using only the ID token");
        }
        return claims;
    }

    private static String errorCode(WebResponse response) {
        return parseOrEmpty(response).get("error") instanceof String code
                        && ERROR_CODE.matcher(code).matches()
                ? code
                : "";
    }

    private static JsonObject parseOrEmpty(WebResponse response) {
        try {
            return JsonObject.parse(response.body(), "response");
        } catch (MethodException malformed) {
            return new JsonObject("response", Map.of());
        }
    }

    private static String encode(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + escape(parameter.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

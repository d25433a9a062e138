package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Token verification with keys from {@code JWKSURL} and {@code OIDCDiscoveryURL}. */
final class PublishedKeysTest {

    private static final long NOW = TestTools.NOW;
    private static final String KEYS = "/jwks";
    private static final String DOCUMENT = "/.well-known/openid-configuration";
    private static final Signer FIRST = Signer.of("ES256");
    private static final Signer SECOND = Signer.of("EdDSA");

    private SmallServer server;

    @BeforeEach
    void publishKeys() throws Exception {
        server = SmallServer.start();
        publish(FIRST.jwk("first"));
        publishDiscovery(
                "{'issuer':'URL','jwks_uri':'URL/jwks','id_token_signing_alg_values_supported':['ES256','HS256']}");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void publish(String... keys) {
        server.respondJson(KEYS, "{\"keys\":[" + String.join(",", keys) + "]}");
    }

    private void publishDiscovery(String document) {
        server.respondJson(DOCUMENT, document.replace("URL", server.url()).replace('\'', '"'));
    }

    private AuthMethod jwksMethod() throws MethodException {
        return method(Map.of("JWKSURL", server.url() + KEYS));
    }

    private static AuthMethod method(Map<String, @Nullable Object> config) throws MethodException {
        return AuthMethods.of("jwt", config, TestTools.create());
    }

    private AuthMethod discoveryMethod(Map<String, @Nullable Object> extra) throws MethodException {
        Map<String, @Nullable Object> config = new HashMap<>(extra);
        config.put("OIDCDiscoveryURL", server.url());
        return method(config);
    }

    private String claims(String extra) {
        return "{'iss':'" + server.url() + "'" + extra + "}";
    }

    @Test
    void refetchesKeysOnlyWhenNoCachedKeyMatches() throws MethodException {
        AuthMethod method = jwksMethod();
        String good = FIRST.token("{'exp':" + NOW + "}", "first");
        method.login(good);
        method.login(FIRST.token("{'exp':" + NOW + "}"));
        assertThat(server.requests()).hasSize(1);

        publish(FIRST.jwk("first"), SECOND.jwk("second"));
        method.login(SECOND.token("{'exp':" + NOW + "}", "second"));
        assertThat(server.requests()).hasSize(2);

        assertThatThrownBy(() -> method.login(FIRST.token("{'exp':" + NOW + "}", "third")))
                .hasMessage("error verifying token: failed to verify id token signature");
        assertThat(server.requests()).hasSize(3);

        server.respond(KEYS, 500, "", "down");
        assertThatCode(() -> method.login(good)).doesNotThrowAnyException();
        assertThatThrownBy(() -> method.login(FIRST.token("{'exp':" + NOW + "}", "third")))
                .hasMessage("error verifying token: fetching keys oidc: get keys failed: "
                        + "500 Internal Server Error down");
        assertThatCode(() -> method.login(good)).doesNotThrowAnyException();
    }

    @Test
    void skipsUnsupportedKeys() throws MethodException {
        publish("{\"kty\":\"XX\"}", "5", "{\"kty\":\"RSA\"}", "{\"kty\":\"oct\",\"k\":\"AA\"}", FIRST.jwk("first"));

        assertThatCode(() -> jwksMethod().login(FIRST.token("{'exp':" + NOW + "}", "first")))
                .doesNotThrowAnyException();
    }

    @Test
    void followsRedirectsToKeys() throws MethodException {
        server.respond("/old", new SmallServer.Response(302, Map.of("Location", KEYS), ""));
        server.respond("/loop", new SmallServer.Response(302, Map.of("Location", "/loop"), ""));

        assertThatCode(() -> method(Map.of("JWKSURL", server.url() + "/old"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> method(Map.of("JWKSURL", server.url() + "/loop")))
                .hasMessageEndingWith("/loop\": stopped after 10 redirects");
    }

    @Test
    void rejectsInvalidKeySets() {
        String prefix = "error checking JWKSURL: fetching keys oidc: ";
        assertThatThrownBy(() -> method(Map.of("JWKSURL", server.url() + "/x")))
                .hasMessage(prefix + "get keys failed: 404 Not Found nothing here");
        assertThatThrownBy(() -> method(Map.of("JWKSURL", "xx")))
                .hasMessage(prefix + "get keys failed Get \"xx\": unsupported protocol scheme \"\"");
        server.respond(KEYS, 200, "text/plain", "x");
        assertThatThrownBy(this::jwksMethod)
                .hasMessage(
                        prefix + "failed to decode keys: expected Content-Type = application/json, got \"text/plain\": "
                                + "invalid character 'x' looking for beginning of value x");
        server.respondJson(KEYS, "[]");
        assertThatThrownBy(this::jwksMethod)
                .hasMessage(
                        prefix + "failed to decode keys: got Content-Type = application/json, but could not unmarshal "
                                + "as JSON: json: cannot unmarshal array into Go value of type jose.JSONWebKeySet []");
    }

    @Test
    void reportsConnectionRefused() throws IOException {
        try (Socket holder = new Socket()) {
            // Hold the port so that no other process can listen on it.
            holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + holder.getLocalPort();

            assertThatThrownBy(() -> method(Map.of("JWKSURL", "http://" + address + "/a b")))
                    .hasMessage("error checking JWKSURL: fetching keys oidc: get keys failed Get \"http://" + address
                            + "/a%20b\": dial tcp " + address + ": connect: connection refused");
        }
    }

    @Test
    void trustsTheConfiguredCa() throws Exception {
        EphemeralCa ca = new EphemeralCa("authority");
        try (SmallServer secure = SmallServer.start(ca)) {
            secure.respondJson(KEYS, "{\"keys\":[" + FIRST.jwk("first") + "]}");
            String url = secure.url() + KEYS;
            AuthMethod method = method(Map.of("JWKSURL", url, "JWKSCACert", PemText.of(ca.certificate())));

            assertThatCode(() -> method.login(FIRST.token("{'exp':" + NOW + "}")))
                    .doesNotThrowAnyException();
            assertThatThrownBy(() -> method(Map.of("JWKSURL", url)))
                    .hasMessageEndingWith(
                            "/jwks\": tls: failed to verify certificate: x509: certificate signed by unknown"
                                    + " authority");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "xx                     | failed to unmarshal claims: invalid character 'x' looking for beginning of"
                        + " value",
                "[]                     | failed to unmarshal claims: json: cannot unmarshal array into Go value of"
                        + " type jwt.Claims",
                "{'exp':'x'}            | failed to unmarshal claims: go-jose/go-jose/jwt: expected number value to"
                        + " unmarshal NumericDate",
                "{'aud':null}           | failed to unmarshal claims: go-jose/go-jose/jwt: expected string or array"
                        + " value to unmarshal to Audience",
                "{'sub':1}              | failed to unmarshal claims: json: cannot unmarshal number into Go struct"
                        + " field Claims.sub of type string",
                "{'exp':5}              | error validating claims: go-jose/go-jose/jwt: validation failed, token is"
                        + " expired (exp)",
            })
    void rejectsInvalidClaimsWithConsulsMessages(String claims, String message) throws MethodException {
        assertThatThrownBy(() -> jwksMethod().login(FIRST.token(claims))).hasMessage(message);
    }

    @Test
    void runsDiscoveryOnce() throws MethodException {
        AuthMethod method = discoveryMethod(Map.of("ClaimMappings", Map.of("sub", "user")));
        String token = FIRST.token(claims(",'sub':'alice','aud':'anyone','exp':" + NOW), "first");

        assertThat(method.login(token).projected()).isEqualTo(Map.of("value.user", "alice"));
        method.login(token);

        assertThat(server.requests()).extracting(SmallServer.Received::path).containsExactly(DOCUMENT, KEYS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'exp':1767225600} | oidc: id token issued by a different provider, expected \"URL\" got \"\"",
                "{'iss':'y'}        | oidc: id token issued by a different provider, expected \"URL\" got \"y\"",
                "{'iss':'URL','exp':1767225599} | oidc: token is expired (Token Expiry: 2025-12-31 23:59:59 +0000 UTC)",
                "{'iss':'URL','exp':1767229200,'nbf':1767225901} | oidc: current time 2026-01-01 00:00:00 +0000 UTC"
                        + " before the nbf (not before) time: 2026-01-01 00:05:01 +0000 UTC",
                "[]                 | oidc: failed to unmarshal claims: json: cannot unmarshal array into Go value of"
                        + " type oidc.idToken",
            })
    void rejectsWrongIssuerAndValidityPeriod(String claims, String message) throws MethodException {
        AuthMethod method = discoveryMethod(Map.of());

        assertThatThrownBy(() -> method.login(FIRST.token(claims.replace("URL", server.url()))))
                .hasMessage("error validating signature: " + message.replace("URL", server.url()));
    }

    @Test
    void rejectsWrongSignatureAndAudience() throws MethodException {
        AuthMethod method = discoveryMethod(Map.of("BoundAudiences", List.of("us")));
        String claims = claims(",'exp':" + (NOW + 9) + ",'nbf':" + (NOW + 300));

        assertThatThrownBy(() -> method.login("x"))
                .hasMessage("error validating signature: oidc: malformed jwt: "
                        + "oidc: malformed jwt, expected 3 parts got 1");
        assertThatThrownBy(() -> method.login(SECOND.token(claims)))
                .hasMessage("error validating signature: oidc: id token signed with unsupported algorithm, "
                        + "expected [\"ES256\"] got \"EdDSA\"");
        assertThatThrownBy(() -> method.login(Signer.of("ES256").token(claims)))
                .hasMessage("error validating signature: failed to verify signature: "
                        + "failed to verify id token signature");
        assertThatThrownBy(() -> method.login(FIRST.token(claims)))
                .hasMessage("error validating claims: aud claim does not match any bound audience");
    }

    @Test
    void enforcesConfiguredAlgorithms() throws MethodException {
        AuthMethod method = discoveryMethod(Map.of("JWTSupportedAlgs", List.of("RS512")));

        assertThatThrownBy(() -> method.login(FIRST.token(claims(",'exp':" + NOW))))
                .hasMessageEndingWith("expected [\"RS512\"] got \"ES256\"");
    }

    @Test
    void reportsDiscoveryFailures() {
        String prefix = "error checking OIDCDiscoveryURL: ";
        publishDiscovery("{'issuer':'other'}");
        assertThatThrownBy(() -> discoveryMethod(Map.of()))
                .hasMessage(prefix + "oidc: issuer did not match the issuer returned by provider, expected \""
                        + server.url() + "\" got \"other\"");
        publishDiscovery("{'issuer':5}");
        assertThatThrownBy(() -> discoveryMethod(Map.of()))
                .hasMessage(prefix + "oidc: failed to decode provider discovery object: got Content-Type = "
                        + "application/json, but could not unmarshal as JSON: json: cannot unmarshal number into Go "
                        + "struct field providerJSON.issuer of type string");
        server.respond(DOCUMENT, 200, "text/html", "<html>");
        assertThatThrownBy(() -> discoveryMethod(Map.of()))
                .hasMessage(prefix + "oidc: failed to decode provider discovery object: expected Content-Type = "
                        + "application/json, got \"text/html\": invalid character '<' looking for beginning of value");
        server.respond(DOCUMENT, 503, "", "busy");
        assertThatThrownBy(() -> discoveryMethod(Map.of())).hasMessage(prefix + "503 Service Unavailable: busy");
        assertThatThrownBy(() -> method(Map.of("OIDCDiscoveryURL", "xx")))
                .hasMessage(prefix + "Get \"xx/.well-known/openid-configuration\": unsupported protocol scheme \"\"");
    }
}

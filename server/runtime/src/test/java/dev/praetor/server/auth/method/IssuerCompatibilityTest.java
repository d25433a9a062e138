package dev.praetor.server.auth.method;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.http.WebResponse;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.SystemCas;
import dev.praetor.server.auth.method.SmallServer.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which real issuers publish keys and write tokens. */
final class IssuerCompatibilityTest {

    private static final Signer SIGNER = Signer.of("ES256");
    private static final String KEYS = "{\"keys\":[" + SIGNER.jwk("a") + "]}";
    private static final long TOMORROW = TestTools.NOW + 86_400;
    private static final String TOKEN = SIGNER.token("{'sub':'alice','nbf':1,'exp':" + TOMORROW + "}", "a");

    private final ManualClock clock = new ManualClock(TestTools.NOW * 1_000);
    private final Map<String, String> environment = new HashMap<>();
    private SmallServer server;

    @BeforeEach
    void start() throws IOException {
        server = SmallServer.start();
        server.respondJson("/keys", KEYS);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private AuthMethod method(String setting, Object value) throws MethodException {
        return AuthMethods.of(
                "jwt",
                Map.of(setting, value, "ClaimMappings", Map.of("sub", "user")),
                new MethodTools(clock, new ManualTimers(clock), ProxySettings.NONE, SystemCas.of(environment)));
    }

    private static void assertLogsIn(AuthMethod method, String token) throws MethodException {
        assertThat(method.login(token).projected()).containsEntry("value.user", "alice");
    }

    private AuthMethod discoveryMethod() throws MethodException {
        server.respondJson(
                "/.well-known/openid-configuration",
                "{'issuer':'URL','jwks_uri':'URL/keys','id_token_signing_alg_values_supported':['ES256']}"
                        .replace("URL", server.url())
                        .replace('\'', '"'));
        return method("OIDCDiscoveryURL", server.url());
    }

    private static Response gzipped(byte[] body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(body);
        }
        return new Response(200, Map.of("Content-Encoding", "gzip"), bytes.toByteArray());
    }

    @Test
    void acceptsTheMediaTypeOfKubernetes() throws MethodException {
        server.respond(
                "/keys",
                request -> request.headers().getFirst("Accept").contains("*/*")
                        ? new Response(200, Map.of("Content-Type", "application/jwk-set+json"), KEYS)
                        : new Response(406, Map.of(), ""));

        assertLogsIn(method("JWKSURL", server.url() + "/keys"), TOKEN);
    }

    @Test
    void followsRelativeRedirects() throws MethodException {
        server.respond("/a/b/old", new Response(302, Map.of("Location", "new"), ""));
        server.respond("/a/b/new", new Response(308, Map.of("Location", "../../keys"), ""));

        assertLogsIn(method("JWKSURL", server.url() + "/a/b/old"), TOKEN);
    }

    @Test
    void ignoresNullMembersOfAKey() throws MethodException {
        server.respondJson("/keys", KEYS.replace("\"kty\"", "\"x5c\":null,\"d\":null,\"key_ops\":null,\"kty\""));

        assertLogsIn(method("JWKSURL", server.url() + "/keys"), TOKEN);
    }

    @Test
    void decompressesKeysUpToTheLimit() throws Exception {
        String url = server.url() + "/keys";
        String largest = KEYS + " ".repeat(WebResponse.MAX_BODY_BYTES - KEYS.length());
        server.respond("/keys", gzipped(largest.getBytes(UTF_8)));
        assertLogsIn(method("JWKSURL", url), TOKEN);

        server.respond("/keys", gzipped((largest + " ").getBytes(UTF_8)));
        assertThatThrownBy(() -> method("JWKSURL", url)).hasMessageEndingWith("more than 1048576 bytes");

        server.respond("/keys", new Response(200, Map.of("Content-Encoding", "gzip"), KEYS));
        assertThatThrownBy(() -> method("JWKSURL", url)).hasMessageEndingWith("gzip: invalid response body");
    }

    @Test
    void quotesOnlyTheStartOfALargeErrorPage() {
        server.respond("/keys", 500, "text/html", "x".repeat(500_000));

        assertThatThrownBy(() -> method("JWKSURL", server.url() + "/keys"))
                .hasMessageEndingWith("Error " + "x".repeat(1024) + "...");
    }

    @Test
    void sendsThePasswordOfTheUrlOnlyToItsOrigin() throws Exception {
        try (SmallServer other = SmallServer.start()) {
            other.respondJson("/keys", KEYS);
            server.respond("/first", new Response(302, Map.of("Location", server.url() + "/second"), ""));
            server.respond("/second", new Response(302, Map.of("Location", other.url() + "/keys"), ""));

            assertLogsIn(method("JWKSURL", server.url().replace("//", "//u:p%2F+ä@") + "/first"), TOKEN);

            String basic = "Basic " + Base64.getEncoder().encodeToString("u:p/+ä".getBytes(UTF_8));
            assertThat(server.requests())
                    .extracting(request -> request.headers().getFirst("Authorization"))
                    .containsExactly(basic, basic);
            assertThat(other.requests().getFirst().headers().containsKey("Authorization"))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://u:secret@HOST/missing",
                "http://u:secret@HOST/%zz",
                "http://u:secret@HOST x/",
                "http://u:secret/more@HOST/",
                "http://u:secret#more@HOST/",
                "ftp://u:secret@HOST/",
                "u:secret@HOST/keys",
                "http://u:secret@HOST"
            })
    void redactsPasswordsInErrors(String template) throws MethodException {
        discoveryMethod();
        String url = template.replace("HOST", server.url().substring("http://".length()));

        for (String setting : List.of("JWKSURL", "OIDCDiscoveryURL")) {
            assertThatThrownBy(() -> method(setting, url))
                    .isInstanceOf(MethodException.class)
                    .hasMessageNotContaining("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSL_CERT_FILE", "SSL_CERT_DIR"})
    void trustsTheSystemCas(String variable, @TempDir Path directory) throws Exception {
        EphemeralCa ca = new EphemeralCa("system");
        Path file = Files.writeString(directory.resolve("ca.pem"), PemText.of(ca.certificate()));
        environment.put(variable, variable.endsWith("FILE") ? file.toString() : "/missing:" + directory);
        try (SmallServer secure = SmallServer.start(ca)) {
            secure.respondJson("/keys", KEYS);

            assertLogsIn(method("JWKSURL", secure.url() + "/keys"), TOKEN);
        }
    }

    @Test
    void acceptsACertificateWithAnEd25519Key() throws Exception {
        Signer signer = Signer.of("EdDSA");
        String certificate = PemText.of(new EphemeralCa("ca")
                .sign(EphemeralCa.content("issuer").build(), signer.keys().getPublic()));

        assertLogsIn(
                method("JWTValidationPubKeys", List.of(certificate)),
                signer.token("{'sub':'alice','nbf':1,'exp':" + TOMORROW + "}"));
    }

    @Test
    void readsIdTokensLenientlyButStillChecksTheirTimes() throws MethodException {
        AuthMethod method = discoveryMethod();
        String start = "{'sub':'alice','jti':5,'aud':null,'iss':'" + server.url() + "','exp':";

        assertLogsIn(method, SIGNER.token(start + "'" + TOMORROW + "'}"));
        assertThatThrownBy(() -> method.login(SIGNER.token(start + "'5'}"))).hasMessageContaining("token is expired");
        assertThatThrownBy(() -> method.login(SIGNER.token(start + TOMORROW + ",'nbf':'" + TOMORROW + "'}")))
                .hasMessageContaining("before the nbf");
        assertThatThrownBy(() -> method.login(SIGNER.token(start + "'Infinity'}")))
                .hasMessageContaining("failed to unmarshal claims");
    }

    @Test
    void letsOnlyGoogleOmitTheSchemeOfItsIssuer() {
        assertThat(IssuerCheck.isSameIssuer("https://accounts.google.com", "accounts.google.com"))
                .isTrue();
        assertThat(IssuerCheck.isSameIssuer("https://example.com", "example.com"))
                .isFalse();
        assertThat(IssuerCheck.isSameIssuer("https://example.com", "accounts.google.com"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"public, 300", "'public, Max-Age=60', 60", "max-age=0, 1", "no-store, 1", "max-age=99999999999, 3600"})
    void stopsTrustingAWithdrawnKeyWhenTheCacheExpires(String cacheControl, int seconds) throws MethodException {
        server.respond("/keys", new Response(200, Map.of("Cache-Control", cacheControl), KEYS));
        AuthMethod method = method("JWKSURL", server.url() + "/keys");
        server.respondJson("/keys", "{\"keys\":[]}");

        clock.advance(Duration.ofSeconds(seconds).minusMillis(1));
        assertLogsIn(method, TOKEN);
        clock.advance(Duration.ofMillis(1));
        assertThatThrownBy(() -> method.login(TOKEN)).hasMessageEndingWith("failed to verify id token signature");
    }

    @Test
    void keepsExpiredKeysWhileTheIssuerIsDown() throws MethodException {
        AuthMethod method = method("JWKSURL", server.url() + "/keys");
        server.respond("/keys", 503, "", "down");
        clock.advance(Duration.ofHours(2));

        assertLogsIn(method, TOKEN);
        assertLogsIn(method, TOKEN);
        assertThat(server.requests()).hasSize(2);

        server.respondJson("/keys", "{\"keys\":[]}");
        clock.advance(Duration.ofSeconds(30));
        assertThatThrownBy(() -> method.login(TOKEN)).hasMessageEndingWith("failed to verify id token signature");
    }

    /** The examples of RFC 3986, section 5.4. */
    @ParameterizedTest
    @CsvSource({
        "g, http://a/b/c/g",
        "./g/, http://a/b/c/g/",
        "/g, http://a/g",
        "//g, http://g",
        "?y, http://a/b/c/d;p?y",
        "'', http://a/b/c/d;p?q",
        "., http://a/b/c/",
        ".., http://a/b/",
        "../../../g, http://a/g",
        "g/../h?y/../x, http://a/b/c/h?y/../x",
        "https://g/x/./y, https://g/x/y"
    })
    void resolvesReferences(String reference, String expected) throws MethodException {
        assertThat(MethodUrls.parse("http://a/b/c/d;p?q").resolve(MethodUrls.parse(reference)))
                .hasToString(expected);
    }
}

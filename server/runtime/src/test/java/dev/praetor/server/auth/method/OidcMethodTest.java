package dev.praetor.server.auth.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OidcMethodTest {

    private static final Signer KEY = Signer.of("ES256");
    private static final String REDIRECT = "http://localhost:8550/oidc/callback";

    /** The verifier of RFC 7636, appendix B. */
    private static final OidcChallenge CHALLENGE =
            new OidcChallenge("st", "no", "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk", REDIRECT);

    private final Map<String, @Nullable Object> config = new HashMap<>();
    private SmallServer server;

    @BeforeEach
    void startProvider() throws IOException {
        server = SmallServer.start();
        server.respondJson("/jwks", "{\"keys\":[" + KEY.jwk("k") + "]}");
        discovery("");
        issue(KEY, "");
        config.putAll(Map.of(
                "OIDCDiscoveryURL", server.url(),
                "OIDCClientID", "app",
                "OIDCClientSecret", "hush &",
                "JWTSupportedAlgs", List.of("ES256"),
                "AllowedRedirectURIs", List.of(REDIRECT),
                "ClaimMappings", Map.of("sub", "user", "team", "team")));
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Later members replace earlier ones, here and in {@link #issue}. */
    private void discovery(String members) {
        server.respondJson(
                "/.well-known/openid-configuration",
                ("{'issuer':'URL','jwks_uri':'URL/jwks','authorization_endpoint':'URL/auth',"
                                + "'token_endpoint':'URL/token'" + members + "}")
                        .replace("URL", server.url())
                        .replace('\'', '"'));
    }

    private String issue(Signer signer, String claims) {
        String token = signer.token(
                "{'iss':'" + server.url() + "','sub':'ada','aud':'app','nonce':'no','exp':" + (TestTools.NOW + 60)
                        + claims + "}",
                "k");
        server.respondJson("/token", "{\"access_token\":\"at\",\"id_token\":\"" + token + "\"}");
        return token;
    }

    private OidcMethod method() throws MethodException {
        return OidcMethod.of(config, TestTools.create());
    }

    private Identity complete() throws MethodException, IOException {
        return method().complete(CHALLENGE, "c/1");
    }

    private List<SmallServer.Received> tokenRequests() {
        return server.requests().stream()
                .filter(request -> request.path().equals("/token"))
                .toList();
    }

    private static Identity identity(String claims) throws MethodException {
        return new ClaimMapping(Map.of("sub", "user", "team", "team"), Map.of())
                .identity(Claims.parse(claims.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void authUrlCarriesStateNonceScopesAndPkce() throws MethodException {
        discovery(",'authorization_endpoint':'URL/auth?p=1'");
        config.put("OIDCScopes", List.of("groups", "openid"));
        config.put("OIDCACRValues", List.of("mfa", "pwd"));

        assertThat(method().authUrl(CHALLENGE))
                .isEqualTo(server.url() + "/auth?p=1&acr_values=mfa+pwd&client_id=app"
                        + "&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&code_challenge_method=S256"
                        + "&nonce=no&redirect_uri=http%3A%2F%2Flocalhost%3A8550%2Foidc%2Fcallback&response_type=code"
                        + "&scope=openid+groups&state=st");
    }

    @Test
    void pkceCanBeDisabled() throws Exception {
        config.put("OIDCClientUsePKCE", false);
        complete();

        assertThat(method().authUrl(CHALLENGE)).doesNotContain("code_challenge");
        assertThat(tokenRequests().getFirst().body()).doesNotContain("code_verifier");
    }

    @Test
    void redeemsTheCodeWithBasicAuthentication() throws Exception {
        assertThat(complete()).isEqualTo(identity("{'sub':'ada'}"));

        SmallServer.Received request = tokenRequests().getFirst();
        assertThat(request.body())
                .startsWith("code=c%2F1&code_verifier=" + CHALLENGE.codeVerifier() + "&grant_type=authorization_code");
        assertThat(Base64.getDecoder()
                        .decode(request.headers().getFirst("Authorization").substring(6)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("app:hush+%26");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 500})
    void sendsTheSecretInTheBodyIfBasicAuthenticationIsRejected(int status) throws Exception {
        String body = "{\"id_token\":\"" + issue(KEY, "") + "\"}";
        server.respond(
                "/token",
                request -> new SmallServer.Response(
                        request.body().contains("client_secret=hush+%26") ? 200 : status, Map.of(), body));
        complete();
        assertThat(tokenRequests()).hasSize(2);

        discovery(",'token_endpoint_auth_methods_supported':['client_secret_post']");
        complete();
        assertThat(tokenRequests()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'iss':'other' | issued by a different provider",
                "'aud':'other' | audience is not the client",
                "'aud':['app','other'],'azp':'other' | audience is not the client",
                "'exp':1 | token is expired",
                "'exp':null | token is expired",
                "'nonce':'other' | nonce does not match",
                "'nonce':null | nonce does not match",
                "'sub':'' | no sub claim"
            })
    void rejectsMismatchedClaims(String claims, String error) {
        issue(KEY, "," + claims);
        assertThatThrownBy(this::complete).isInstanceOf(MethodException.class).hasMessageContaining(error);
    }

    @Test
    void rejectsAnotherKeyAndAnUnboundAudience() {
        issue(Signer.of("ES256"), "");
        assertThatThrownBy(this::complete).hasMessageContaining("failed to verify signature");

        issue(KEY, "");
        config.put("BoundAudiences", List.of("other"));
        assertThatThrownBy(this::complete).hasMessageContaining("does not match any bound audience");
    }

    @Test
    void providerErrorsOmitTheResponseBody() {
        server.respond("/token", 400, "", "{\"error\":\"invalid_grant\",\"error_description\":\"hush\"}");
        assertThatThrownBy(this::complete)
                .isInstanceOf(MethodException.class)
                .hasMessage("the provider rejected the authorization code: status 400 invalid_grant");

        server.respond("/token", 503, "", "hush");
        assertThatThrownBy(this::complete)
                .isInstanceOf(IOException.class)
                .hasMessage("the token endpoint responded with status 503");
    }

    @Test
    void addsUserInfoClaimsOfTheSameSubject() throws Exception {
        discovery(",'userinfo_endpoint':'URL/me'");
        server.respondJson("/me", "{\"sub\":\"ada\",\"team\":\"ops\"}");
        assertThat(complete()).isEqualTo(identity("{'sub':'ada','team':'ops'}"));

        server.respond("/me", 401, "", "");
        assertThat(complete()).isEqualTo(identity("{'sub':'ada'}"));

        server.respond("/me", 500, "", "");
        assertThatThrownBy(this::complete).isInstanceOf(IOException.class);

        server.respondJson("/me", "{\"sub\":\"eve\",\"team\":\"ops\"}");
        assertThatThrownBy(this::complete).hasMessageContaining("different subjects");
    }

    @Test
    void verifiesSignedUserInfo() throws Exception {
        discovery(",'userinfo_endpoint':'URL/me'");
        server.respond("/me", 200, "application/jwt; charset=utf-8", KEY.token("{'sub':'ada','team':'ops'}", "k"));
        assertThat(complete()).isEqualTo(identity("{'sub':'ada','team':'ops'}"));

        for (String invalid : List.of(
                Signer.of("ES256").token("{'sub':'ada'}", "k"),
                KEY.token("{'sub':'ada','aud':'other'}", "k"),
                KEY.token("{'sub':'ada','iss':'other'}", "k"))) {
            server.respond("/me", 200, "application/jwt", invalid);
            assertThatThrownBy(this::complete).hasMessageStartingWith("invalid UserInfo response");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {",'_claim_names':{'groups':'src1'}", ",'hasgroups':true"})
    void rejectsAnOmittedClaimOnlyIfItIsMapped(String marker) throws Exception {
        issue(KEY, marker);
        assertThat(complete()).isEqualTo(identity("{'sub':'ada'}"));

        for (String claim : List.of("groups", "/groups")) {
            config.put("ListClaimMappings", Map.of(claim, "groups"));
            assertThatThrownBy(this::complete).hasMessageContaining("left the mapped claim \"groups\" out");
        }
    }

    @Test
    void rejectsAnIdTokenAsABearerToken() {
        assertThatThrownBy(() -> method().login(issue(KEY, ""))).hasMessageContaining("accepts no bearer token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OIDCDiscoveryURL", "OIDCClientID", "OIDCClientSecret", "AllowedRedirectURIs"})
    void requiresKey(String key) {
        config.remove(key);
        assertThatThrownBy(this::method).hasMessage("'" + key + "' must be set for type \"oidc\"");
    }

    @Test
    void rejectsUnusableSettingsAndEndpoints() {
        discovery(",'authorization_endpoint':'mailto:a'");
        assertThatThrownBy(this::method).hasMessageContaining("authorization_endpoint must be an http or https URL");

        config.put("AllowedRedirectURIs", List.of("/ui/oidc/callback"));
        assertThatThrownBy(this::method).hasMessageContaining("must contain absolute URIs");

        config.put("BoundIssuer", "x");
        assertThatThrownBy(this::method).hasMessage("'BoundIssuer' must not be set for type \"oidc\"");
    }
}

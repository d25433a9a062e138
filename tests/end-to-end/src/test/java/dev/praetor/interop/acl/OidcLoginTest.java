package dev.praetor.interop.acl;

import static dev.praetor.interop.agent.DefaultDenyAgents.AS_ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Ports;
import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs in through a client agent, so that every request crosses the RPC protocol. */
@Tag("slow")
class OidcLoginTest {

    private static final String REDIRECT = "http://localhost:8550/oidc/callback";
    private static final HttpClient BROWSER = HttpClient.newHttpClient();

    @TempDir
    static Path directory;

    static MockIdentityProvider provider;
    static TestAgent server;
    static TestAgent client;

    @BeforeAll
    static void start() throws Exception {
        provider = new MockIdentityProvider();
        server = DefaultDenyAgents.server(
                directory,
                List.of(
                        "-hcl",
                        "audit { enabled = true, sink \"s\" { path = \"" + directory + "/audit/audit.json\" } }"));
        client = DefaultDenyAgents.client(null, directory, directory.resolve("client"), server);
        createMethod("sso", REDIRECT);
        createMethod("other", REDIRECT);
    }

    @AfterAll
    static void stop() {
        Stream.of(client, server).filter(Objects::nonNull).forEach(TestAgent::close);
        provider.close();
    }

    private static void createMethod(String name, String redirect) {
        assertStatus(200, client.put("/v1/acl/auth-method" + AS_ROOT, """
            {"Name": "%s", "Type": "oidc", "DisplayName": "Example", "Description": "private", "MaxTokenTTL": "1h",
             "Config": {"OIDCClientAssertion": null, "OIDCLogoutURL": "", "OIDCPostLogoutRedirectURIs": null,
                        "OIDCDiscoveryURL": "%s", "OIDCClientID": "%s", "OIDCClientSecret": "%s",
              "AllowedRedirectURIs": ["%s"], "ClaimMappings": {"sub": "user"}, "ListClaimMappings": {"groups": "groups"}}}
            """.formatted(
                name, provider.url(), MockIdentityProvider.CLIENT_ID, MockIdentityProvider.CLIENT_SECRET, redirect)));
        assertStatus(200, client.put("/v1/acl/binding-rule" + AS_ROOT, """
            {"AuthMethod": "%s", "Selector": "ops in list.groups", "BindType": "service", "BindName": "${value.user}"}
            """.formatted(name)));
    }

    private static String assertStatus(int status, HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }

    private static HttpResponse<String> authUrl(String redirect, String meta) {
        return client.post("/v1/acl/oidc/auth-url", """
            {"AuthMethod": "sso", "RedirectURI": "%s", "ClientNonce": "n", "Meta": {"k": "%s"}}
            """.formatted(redirect, meta));
    }

    private static HttpResponse<String> browse(String url) throws IOException, InterruptedException {
        return BROWSER.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Visits the provider's URL in a text, and returns the target of its redirect. */
    private static String signIn(String text) throws IOException, InterruptedException {
        Matcher url = Pattern.compile("http://[^\"\\s]+").matcher(text.replace("\\u0026", "&"));
        assertThat(url.find()).as(text).isTrue();
        return browse(url.group()).headers().firstValue("Location").orElseThrow();
    }

    private static Map<String, String> signIn() throws IOException, InterruptedException {
        return MockIdentityProvider.parameters(
                URI.create(signIn(assertStatus(200, authUrl(REDIRECT, "v")))).getRawQuery());
    }

    private static HttpResponse<String> callback(String method, Map<String, String> redirect, String nonce) {
        return client.post(
                "/v1/acl/oidc/callback", """
                    {"AuthMethod": "%s", "State": "%s", "Code": "%s", "ClientNonce": "%s"}
                    """.formatted(method, redirect.get("state"), redirect.get("code"), nonce));
    }

    @Test
    void aStateYieldsOneToken() throws Exception {
        Map<String, String> redirect = signIn();

        assertThat(assertStatus(200, callback("sso", redirect, "n")))
                .contains("\"ada\"", "ExpirationTime", "token created via OIDC login: {\\\"k\\\":\\\"v\\\"}");
        assertThat(assertStatus(403, callback("sso", redirect, "n"))).contains("already used");
    }

    private static String field(String name, String json) {
        Matcher field = Pattern.compile("\"" + name + "\": ?\"([^\"]*)").matcher(json);
        assertThat(field.find()).as(json).isTrue();
        return field.group(1);
    }

    private static String praetor(String token, String... arguments) {
        Map<String, String> environment = new HashMap<>(client.environment());
        environment.put("CONSUL_HTTP_TOKEN", token);
        return ExternalProgram.run(
                directory,
                environment,
                Stream.concat(Stream.of(Executable.path()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void everyReaderSeesWhoLoggedInAfterTheTokenIsGone() throws Exception {
        String reader = "bbbbbbbb-0000-4000-8000-000000000002";
        DefaultDenyAgents.createToken(server, reader, "key_prefix \"shop/\" { policy = \"write\" }");
        String token = assertStatus(200, callback("sso", signIn(), "n"));
        String path = "/v1/acl/token/" + field("AccessorID", token) + AS_ROOT;
        assertStatus(
                200,
                client.put(
                        path,
                        "{\"Local\": true, \"Description\": \"bob\", \"Name\": \"bob\", \"Policies\": [{\"Name\": \"of-"
                                + reader + "\"}]}"));

        assertStatus(200, server.put("/v1/kv/shop/price?token=" + field("SecretID", token), "1"));
        assertStatus(200, client.delete(path));

        assertThat(praetor(reader, "history", "-kind=key", "-name=shop/price"))
                .contains("\"ada@example.com (sso:ada)\"")
                .doesNotContain("bob", "127.0.0.1");
        Awaitility.await().untilAsserted(() -> {
            try (Stream<Path> files = Files.list(directory.resolve("audit"))) {
                assertThat(files)
                        .anySatisfy(file -> assertThat(file)
                                .content()
                                .contains("\"identity\":\"sso:ada\",\"author\":\"ada@example.com (sso:ada)\""));
            }
        });
    }

    @Test
    void onlyALoginSetsAnIdentity() throws Exception {
        String accessor = field("AccessorID", assertStatus(200, callback("sso", signIn(), "n")));

        for (String field : List.of("Identity", "IdentityName")) {
            String body = "{\"Local\": true, \"" + field + "\": \"sso:bob\"}";
            assertThat(assertStatus(500, client.put("/v1/acl/token" + AS_ROOT, body)))
                    .contains("outside of login");
            assertThat(assertStatus(500, client.put("/v1/acl/token/" + accessor + AS_ROOT, body)))
                    .contains("Cannot change Identity");
        }
    }

    @Test
    void anOperatorFindsTheTokensOfAnIdentity() throws Exception {
        String first = field("AccessorID", assertStatus(200, callback("sso", signIn(), "n")));
        String second = field("AccessorID", assertStatus(200, callback("sso", signIn(), "n")));
        String list = "/v1/acl/tokens" + AS_ROOT + "&identity=";

        for (String identity : List.of("sso:ada", "Ada@example.com", "old@example.com%20(sso:ada)")) {
            assertThat(assertStatus(200, client.get(list + identity)))
                    .contains(first, second)
                    .doesNotContain("Anonymous");
        }
        assertThat(assertStatus(200, client.get(list + "sso:ad"))).isEqualToIgnoringWhitespace("[]");
        assertStatus(400, client.get(list));
        assertThat(praetor(DefaultDenyAgents.ROOT, "acl", "token", "list", "-identity=sso:ada"))
                .contains(first, second, "Identity:         sso:ada\nIdentity Name:    ada@example.com\n")
                .doesNotContain("Anonymous");
    }

    @Test
    void mismatchesAreDenied() throws Exception {
        assertThat(assertStatus(403, callback("sso", signIn(), "wrong"))).contains("ClientNonce");
        assertThat(assertStatus(403, callback("other", signIn(), "n"))).contains("another auth method");

        Map<String, String> mixed = new HashMap<>(signIn());
        mixed.put("code", signIn().getOrDefault("code", ""));
        assertThat(assertStatus(403, callback("sso", mixed, "n"))).contains("invalid_grant");

        provider.group("guests");
        try {
            assertThat(assertStatus(403, callback("sso", signIn(), "n"))).endsWith("Permission denied");
        } finally {
            provider.group("ops");
        }
        assertThat(server.log() + client.log()).doesNotContain(MockIdentityProvider.CLIENT_SECRET);
    }

    @Test
    void invalidRequestsGet400() {
        assertThat(assertStatus(400, authUrl(REDIRECT + "/x", "v"))).contains("AllowedRedirectURIs");
        assertThat(assertStatus(400, authUrl(REDIRECT, "v".repeat(1024)))).contains("the limit is 1024");
    }

    @Test
    void anUnknownMethodIsNotEchoedInFull() {
        Map<String, String> redirect = Map.of("state", "s", "code", "c");
        assertThat(assertStatus(403, callback("x".repeat(100_000), redirect, "n")))
                .contains("not found")
                .hasSizeLessThan(1024);
    }

    @Test
    void theSignInPageNeedsNoToken() {
        assertThat(assertStatus(200, client.get("/v1/praetor/oidc-methods")))
                .contains("{\"Name\":\"sso\",\"DisplayName\":\"Example\"}")
                .doesNotContain("private");
        assertThat(assertStatus(200, server.get("/ui/oidc/callback?code=c&state=s")))
                .contains("<base href=\"/ui/\"");
    }

    @Test
    void aRestoredSnapshotKeepsTheMethodAndIdentities() throws Exception {
        String accessor = field("AccessorID", assertStatus(200, callback("sso", signIn(), "n")));
        Map<String, String> environment = new HashMap<>(server.environment());
        environment.put("CONSUL_HTTP_TOKEN", DefaultDenyAgents.ROOT);
        ExternalProgram.run(directory, environment, Executable.path(), "snapshot", "save", "backup.snap");
        assertStatus(200, server.delete("/v1/acl/auth-method/sso" + AS_ROOT));
        assertStatus(403, authUrl(REDIRECT, "v"));

        ExternalProgram.run(directory, environment, Executable.path(), "snapshot", "restore", "backup.snap");
        Awaitility.await().untilAsserted(() -> assertStatus(200, callback("sso", signIn(), "n")));
        assertThat(assertStatus(200, client.get("/v1/acl/token/" + accessor + AS_ROOT)))
                .contains("sso:ada");
    }

    @Test
    void theCommandWritesTheToken() throws Exception {
        String address = "127.0.0.1:" + Ports.free(1).getFirst();
        createMethod("cli", "http://" + address + "/oidc/callback");
        Path sink = directory.resolve("token");

        assertThat(runLogin(address, sink, redirect -> redirect.replace("code=", "error=access_denied&x="), 1))
                .contains("the OIDC provider returned \"access_denied\"");
        assertThat(sink).doesNotExist();

        assertThat(runLogin(address, sink, redirect -> redirect, 0)).startsWith("Signed in");
        assertThat(assertStatus(200, server.get("/v1/acl/token/self?token=" + Files.readString(sink))))
                .contains("\"ada\"");
    }

    /** Plays the browser for {@code praetor login}, and returns the final page. */
    private static String runLogin(String address, Path sink, UnaryOperator<String> editRedirect, int exitCode)
            throws Exception {
        Path output = Files.createTempFile(directory, "login", ".log");
        Process login = new ProcessBuilder(
                        Executable.path(),
                        "login",
                        "-type=oidc",
                        "-method=cli",
                        "-http-addr=" + client.url(),
                        "-oidc-callback-listen-addr=" + address,
                        "-token-sink-file=" + sink)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            Awaitility.await().untilAsserted(() -> assertThat(output).content().containsPattern("state=.*\n"));
            String redirect = signIn(Files.readString(output));
            assertStatus(400, browse(redirect + "-of-another-login"));
            assertStatus(404, browse("http://" + address + "/favicon.ico"));
            String page = assertStatus(200, browse(editRedirect.apply(redirect)));
            assertThat(login.waitFor()).as(Files.readString(output)).isEqualTo(exitCode);
            return page;
        } finally {
            login.destroyForcibly();
        }
    }

    @Test
    void consulsGoClientSignsIn(@TempDir Path module) {
        ExternalProgram.require("go");
        ExternalProgram.copy("go-oidc", module);
        Map<String, String> environment = new HashMap<>(client.environment());
        environment.put("MANAGEMENT_TOKEN", DefaultDenyAgents.ROOT);

        assertThat(ExternalProgram.run(
                        module,
                        environment,
                        "go",
                        "run",
                        ".",
                        provider.url(),
                        MockIdentityProvider.CLIENT_ID,
                        MockIdentityProvider.CLIENT_SECRET))
                .endsWith("signed in as ada\nsigned out\n");
    }
}

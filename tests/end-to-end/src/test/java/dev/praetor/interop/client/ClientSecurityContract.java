package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.AclToken;
import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Check;
import dev.praetor.client.Health;
import dev.praetor.client.Instance;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.RawResponse;
import dev.praetor.client.RefusedException;
import dev.praetor.client.Service;
import dev.praetor.client.Watch;
import dev.praetor.client.core.ClientBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract tests for the Java client with narrow tokens, logins, TLS and the CLI's environment variables. */
abstract class ClientSecurityContract extends SecuredAgentContract {
    record Database(String host, int port) {}

    private static final Database DEFAULTS = new Database("localhost", 5432);
    private static final String NOTHING = "operator = \"read\"";

    private static String read(String resource, String name) {
        return "%s \"%s\" { policy = \"read\" }\n".formatted(resource, name);
    }

    private PraetorClient client(String policy, String rules) {
        return agent.builder().token(agent.token(policy, rules)).build();
    }

    /**
     * Consul answers a blocking query with the permissions that it started with, so one change may not be enough. A
     * streamed health query notices only when its one-minute wait ends.
     */
    private static void changeUntil(Runnable change, BooleanSupplier done) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    change.run();
                    return done.getAsBoolean();
                });
    }

    @Test
    void lostPermissionKeepsTheLastValue() throws InterruptedException {
        admin.keys().put("lost/config/database/host", "prod-db");
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        List<String> hosts = new CopyOnWriteArrayList<>();
        try (PraetorClient client = client("lost", read("key_prefix", "lost/"))) {
            Watch<Database> database = client.configuration("lost/config").bind("database", DEFAULTS);
            database.onProblem(problems::add).onChange(value -> hosts.add(value.host()));
            Watch<SortedMap<String, String>> all =
                    client.keys().watchAll("lost/").onProblem(problems::add);
            assertThat(database.current().host()).isEqualTo("prod-db");
            assertThat(all.current()).hasSize(1);

            admin.acl().putPolicy("lost", NOTHING);
            changeUntil(
                    () -> admin.keys().put("lost/config/tick", UUID.randomUUID().toString()),
                    () -> problems.size() >= 2);
            admin.keys().put("lost/config/database/port", "1");
            for (int i = 0; i < 2; i++) {
                assertThat(next(problems))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("key:read on \"lost/config/database/host\"");
            }
            assertThat(database.current()).isEqualTo(new Database("prod-db", 5432));
            assertThat(all.current()).containsKey("lost/config/database/host");

            admin.acl().putPolicy("lost", read("key_prefix", "lost/"));
            eventually(() -> assertThat(database.current()).isEqualTo(new Database("prod-db", 1)));
            assertThat(hosts).containsOnly("prod-db");
        }
    }

    @Test
    void missingPermissionAtStartupYieldsNoDefaults() {
        admin.keys().putAll(Map.of("start/database/host", "prod-db", "start/database/port", "1"));
        admin.services().register(Service.named("start"));
        try (PraetorClient none = client("start-none", NOTHING);
                PraetorClient anonymous = agent.builder().build();
                PraetorClient partial =
                        client("start-partial", read("key", "start/database/port") + read("service", "start"))) {
            for (PraetorClient client : List.of(none, anonymous, partial)) {
                assertDenied(
                        () -> client.configuration("start")
                                .bind("database", DEFAULTS)
                                .current(),
                        "key:read");
                assertDenied(() -> client.configuration("start").get("database/host", "localhost"), "key:read");
                assertDenied(() -> client.services().instances("start"), "node:read");
                assertDenied(
                        () -> client.services()
                                .balancer("start", Balancing.RANDOM)
                                .next(),
                        "node:read");
                assertDenied(() -> client.services().list(), "node:read");
                assertDenied(() -> client.nodes().list(), "node:read");
            }
            assertDenied(() -> none.keys().list("start/"), "key:read on \"start/\"");
            assertDenied(() -> none.services().health("start"), "service:read on \"start\"");
            Instance fallback = Instance.at("fallback", 1);
            assertThat(none.services()
                            .balancer("start", Balancing.RANDOM)
                            .orElse(fallback)
                            .next())
                    .isEqualTo(fallback);
        }
    }

    private static void assertDenied(Runnable call, String message) {
        assertThatExceptionOfType(RefusedException.class).isThrownBy(call::run).withMessageContaining(message);
    }

    @Test
    void narrowTokenWorksNextToHiddenKeys() {
        admin.keys().putAll(Map.of("narrow/database/host", "prod-db", "narrow/secrets/password", "x"));
        try (PraetorClient client =
                client("narrow", read("key_prefix", "narrow/database/") + read("key_prefix", "narrow/cache/"))) {
            Watch<Database> database = client.configuration("narrow").bind("database", DEFAULTS);
            assertThat(database.current().host()).isEqualTo("prod-db");
            assertThat(client.keys().list("narrow/")).containsOnlyKeys("narrow/database/host");
            // These join a query that is already running.
            assertThat(client.configuration("narrow").bind("cache", DEFAULTS).current())
                    .isEqualTo(DEFAULTS);
            assertDenied(() -> client.configuration("narrow").get("secrets/password", ""), "narrow/secrets");

            admin.keys().delete("narrow/database/host");
            eventually(() -> assertThat(database.current()).isEqualTo(DEFAULTS));
        }
    }

    @Test
    void balancerKeepsItsInstancesWhenThePermissionIsLost() throws InterruptedException {
        Service service = Service.named("hidden").port(80);
        admin.services().register(service.id("hidden-1"));
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        try (PraetorClient client = client("hidden", read("service", "hidden") + read("node", "interop"))) {
            Balancer balancer =
                    client.services().balancer("hidden", Balancing.RANDOM).onProblem(problems::add);
            assertThat(balancer.next().id()).isEqualTo("hidden-1");

            admin.acl().putPolicy("hidden", read("node", "interop"));
            changeUntil(
                    () -> admin.services()
                            .register(
                                    service.id("hidden-1").tag(UUID.randomUUID().toString())),
                    () -> !problems.isEmpty());
            assertThat(next(problems)).hasMessageContaining("service:read on \"hidden\"");
            assertThat(balancer.next().id()).isEqualTo("hidden-1");
        }
    }

    @Test
    void unknownDatacenterFailsAtOnce() {
        PraetorClient nowhere = admin.datacenter("nowhere");
        assertDenied(() -> nowhere.keys().get("a"), "No path to datacenter");
        assertDenied(() -> nowhere.keys().put("a", "b"), "No path to datacenter");
        try (Watch<Database> database = nowhere.configuration("a").bind("database", DEFAULTS)) {
            assertDenied(database::current, "No path to datacenter");
        }
    }

    /** Returns the variables for mutual TLS with the management token, and the given overrides. */
    private PraetorClient fromEnvironment(String... overrides) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CONSUL_HTTP_ADDR",
                "127.0.0.1:" + agent.httpsPort(),
                "CONSUL_HTTP_SSL",
                "true",
                "CONSUL_HTTP_TOKEN",
                SecuredAgent.ROOT_TOKEN,
                "CONSUL_CACERT",
                agent.ca().toString(),
                "CONSUL_CLIENT_CERT",
                agent.certificate().toString(),
                "CONSUL_CLIENT_KEY",
                agent.key().toString()));
        for (int i = 0; i < overrides.length; i += 2) {
            variables.put(overrides[i], overrides[i + 1]);
        }
        return new ClientBuilder(variables).timeout(Duration.ofMinutes(2)).build();
    }

    private void assertConnects(String... overrides) {
        try (PraetorClient client = fromEnvironment(overrides)) {
            assertThat(client.acl().self().secretId()).isEqualTo(SecuredAgent.ROOT_TOKEN);
        }
    }

    @Test
    void readsTheTlsVariablesOfTheCli(@TempDir Path directory) throws IOException {
        Path both = Files.writeString(
                directory.resolve("both.pem"),
                Files.readString(agent.key()) + "a comment\n" + Files.readString(agent.certificate()));
        Path cas = Files.createDirectory(directory.resolve("authorities"));
        Files.copy(agent.ca(), cas.resolve("ca.pem"));

        assertConnects();
        assertConnects("CONSUL_CLIENT_CERT", both.toString(), "CONSUL_CLIENT_KEY", both.toString());
        assertConnects("CONSUL_CACERT", "", "CONSUL_CAPATH", cas.toString());
        assertConnects("CONSUL_TLS_SERVER_NAME", "server.dc1.consul:8501");
        assertConnects("CONSUL_CACERT", "", "CONSUL_HTTP_SSL_VERIFY", "false");
        Path otherKey = agent.ca().resolveSibling("consul-agent-ca-key.pem");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> fromEnvironment("CONSUL_CLIENT_KEY", otherKey.toString()))
                .withMessageContaining("does not match");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> fromEnvironment("CONSUL_CLIENT_KEY", ""))
                .withMessageContaining("CONSUL_CLIENT_KEY");
    }

    void assertFailsAtOnce(String advice, String... overrides) {
        try (PraetorClient client = fromEnvironment(overrides)) {
            assertDenied(() -> client.keys().put("a", "b"), advice);
            assertDenied(
                    () -> client.configuration("a").bind("database", DEFAULTS).current(), advice);
            assertDenied(() -> client.services().register(Service.named("a")), advice);
        }
    }

    @Test
    void tlsErrorsFailAtOnceWithTheirCause() {
        assertFailsAtOnce("CONSUL_CACERT", "CONSUL_CACERT", "");
        assertFailsAtOnce("CONSUL_CACERT", "CONSUL_CACERT", "", "CONSUL_TLS_SERVER_NAME", "server.dc1.consul");
        assertFailsAtOnce("not valid for server.dc2.consul", "CONSUL_TLS_SERVER_NAME", "server.dc2.consul");
        assertFailsAtOnce("does not use TLS", "CONSUL_HTTP_ADDR", agent.url());
    }

    @Test
    void serverNameAppliesToPemFilesOfTheBuilder() {
        PraetorClient.Builder builder = agent.builder()
                .addresses("https://127.0.0.1:" + agent.httpsPort())
                .tls(agent.ca(), agent.certificate(), agent.key());
        try (PraetorClient right = builder.tlsServerName("server.dc1.consul").build();
                PraetorClient wrong = builder.tlsServerName("other").build()) {
            assertThat(right.request("GET", "/v1/status/leader").status()).isEqualTo(200);
            assertDenied(() -> wrong.request("GET", "/v1/status/leader"), "not valid for other");
        }
    }

    @Test
    void tokenFileTakesPrecedenceAndIsReadAgainAfterADenial(@TempDir Path directory) throws IOException {
        String first = agent.token("file", NOTHING);
        Path file = Files.writeString(directory.resolve("token"), first + "\n");
        try (PraetorClient variable = fromEnvironment("CONSUL_HTTP_TOKEN_FILE", file.toString());
                PraetorClient setter = agent.builder().tokenFile(file).build()) {
            for (PraetorClient client : List.of(variable, setter)) {
                assertThat(client.acl().self().secretId()).isEqualTo(first);
                assertThatThrownBy(() -> client.keys().put("file", "x"))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageNotContaining(first);
                assertThat(client.toString() + client.keys() + client.acl() + client.services())
                        .doesNotContain(first);
            }
            Files.writeString(file, SecuredAgent.ROOT_TOKEN);
            variable.keys().put("file", "x");
            setter.keys().put("file", "y");
        }
        assertThat(admin.keys().get("file")).contains("y");
        assertConnects("CONSUL_HTTP_TOKEN_FILE", Files.writeString(file, "\n").toString());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> fromEnvironment("CONSUL_HTTP_TOKEN_FILE", file + ".missing"))
                .withMessageContaining("token.missing");
    }

    @Test
    void logsInAgainWhenItsTokenIsDeletedAndLogsOutOnClose() throws GeneralSecurityException {
        String jwt = createAuthMethod("pods");
        AtomicBoolean healthy = new AtomicBoolean(true);
        try (PraetorClient client =
                agent.builder().login("pods", () -> jwt + "\n").build()) {
            List<CompletableFuture<AclToken>> concurrent = Stream.generate(
                            () -> client.async(() -> client.acl().self()))
                    .limit(4)
                    .toList();
            AclToken first = concurrent.get(0).join();
            assertThat(concurrent).allMatch(each -> each.join().equals(first));
            client.services()
                    .register(Service.named("pods")
                            .check(Check.heartbeat(healthy::get).every(Duration.ofSeconds(1))));
            assertDenied(() -> client.keys().put("a", "b"), "key:write");
            assertThat(loginTokens()).containsExactly(first);

            admin.acl().deleteToken(first.accessorId());
            assertThat(client.acl().self()).isNotEqualTo(first);
            // The agent can sync this change only if it has the new token.
            healthy.set(false);
            eventually(() ->
                    assertThat(admin.services().health("pods").get(0).status()).isEqualTo(Health.CRITICAL));
            assertThat(loginTokens()).hasSize(1);
        }
        assertThat(loginTokens()).isEmpty();
        assertThat(admin.services().health("pods")).isEmpty();

        assertThat(admin.acl().login("pods", jwt)).isIn(loginTokens());
        String invalid = jwt.substring(0, jwt.length() - 8) + "AAAAAAAA";
        try (PraetorClient client = agent.builder().login("pods", () -> invalid).build()) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(() -> client.keys().get("a"))
                    .withMessageContaining("Login failed")
                    .withMessageNotContaining(invalid);
        }
    }

    private List<AclToken> loginTokens() {
        return admin.acl().tokens().stream()
                .filter(token -> token.description().contains("via login"))
                .toList();
    }

    /**
     * Creates a JWT auth method that grants the identity of the service with the same name, and returns a valid JWT.
     */
    private String createAuthMethod(String name) throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Map<String, String> requests = new LinkedHashMap<>();
        requests.put("/v1/acl/auth-method", """
            {"Name": "%s", "Type": "jwt", "Config": {"JWTSupportedAlgs": ["ES384"], "JWTValidationPubKeys":
             ["-----BEGIN PUBLIC KEY-----\\n%s\\n-----END PUBLIC KEY-----\\n"]}}
            """.formatted(
                name, Base64.getEncoder().encodeToString(pair.getPublic().getEncoded())));
        requests.put("/v1/acl/binding-rule", """
            {"AuthMethod": "%s", "BindType": "service", "BindName": "%1$s"}
            """.formatted(name));
        requests.forEach((path, body) -> {
            RawResponse response = admin.request("PUT", path, body);
            assertThat(response.status()).as(response.text()).isEqualTo(200);
        });

        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        long expiry = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        String content = Stream.of(
                        "{\"alg\":\"ES384\"}", "{\"sub\":\"pod\",\"iat\":1,\"nbf\":1,\"exp\":" + expiry + "}")
                .map(part -> base64.encodeToString(part.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        Signature signature = Signature.getInstance("SHA384withECDSAinP1363Format");
        signature.initSign(pair.getPrivate());
        signature.update(content.getBytes(StandardCharsets.UTF_8));
        return content + "." + base64.encodeToString(signature.sign());
    }
}

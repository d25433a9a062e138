package dev.praetor.cli.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.protocol.snapshot.LocalDestination;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SnapshotAgentCommandTest {

    private static final String ROOT = "11111111-0000-0000-0000-000000000001";
    private static final String LIMITED = "11111111-0000-0000-0000-000000000002";
    private static final String ALIVE = "Consul Snapshot Agent Alive";
    private static final String SAVING = "Consul Snapshot Agent Saving Snapshots";

    @TempDir
    private Path directory;

    /** A snapshot agent in a thread. Closing it stops the agent as a signal does. */
    private static final class Daemon implements AutoCloseable {
        private final FutureTask<Integer> exitCode;
        private final Thread thread;

        Daemon(DevAgent agent, String... arguments) {
            PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
            Terminal terminal = new Terminal(
                    InputStream.nullInputStream(), discarded, discarded, Map.of("CONSUL_HTTP_ADDR", agent.address()));
            exitCode = new FutureTask<>(() -> new SnapshotAgentCommand().run(List.of(arguments), terminal));
            thread = Thread.ofPlatform().start(exitCode);
        }

        void stop() {
            thread.interrupt();
            await().until(exitCode::isDone);
            assertThat(exitCode.resultNow()).isZero();
        }

        @Override
        public void close() {
            stop();
        }
    }

    private static List<String> files(Path path) throws IOException {
        return Files.isDirectory(path) ? new LocalDestination(path).list() : List.of();
    }

    private static int count(String text, String part) {
        return text.split(part, -1).length - 1;
    }

    @Test
    void savesOnceWithoutALockOrAServiceAndTheSnapshotRestores() throws IOException {
        try (DevAgent agent = DevAgent.start()) {
            agent.put("/v1/kv/a", "saved");
            Path backups = directory.resolve("backups");
            Path config = Files.writeString(directory.resolve("a.hcl"), """
                snapshot_agent {
                  http_addr = "%s"
                  snapshot { interval = "1h", retain = 1 }
                  local_storage { path = "%s" }
                }
                """.formatted(agent.address(), backups));
            for (int i = 0; i < 2; i++) {
                Run run = Run.of("", "snapshot", "agent", "-config-file=" + config, "-interval=0");
                assertThat(run.code()).as(run.error()).isZero();
            }
            assertThat(files(backups)).singleElement().asString().matches("consul-[0-9]{19}\\.snap");
            assertThat(agent.get("/v1/kv/?keys")).doesNotContain("consul-snapshot");
            assertThat(agent.get("/v1/praetor/backup").strip()).isEqualTo("[]");

            agent.put("/v1/kv/a", "changed");
            Run.of(
                    agent.address(),
                    "snapshot",
                    "restore",
                    backups.resolve(files(backups).getFirst()).toString());
            assertThat(agent.get("/v1/kv/a?raw")).isEqualTo("saved");
        }
    }

    @Test
    void storesNothingWhenTheDownloadIsTruncated() throws IOException {
        byte[] whole;
        try (InputStream in = getClass().getResourceAsStream("/snapshots/full-1.21.4.snap")) {
            whole = in.readAllBytes();
        }
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(whole, 0, whole.length - 4);
            }
        });
        server.start();
        try {
            Run run = Run.of(
                    "127.0.0.1:" + server.getAddress().getPort(),
                    "snapshot",
                    "agent",
                    "-interval=0",
                    "-local-path=" + directory);

            assertThat(run.code()).isEqualTo(1);
            assertThat(run.error()).contains("failed to save the snapshot");
            assertThat(directory).isEmptyDirectory();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void standbyContinuesTheScheduleWithTheDocumentedPermissions() throws IOException {
        try (DevAgent agent = DevAgent.start(
                "acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \"%s\", agent = \"%1$s\" } }"
                        .formatted(ROOT))) {
            String asRoot = "?token=" + ROOT;
            String rules = """
                acl = "write"
                key "consul-snapshot/lock" { policy = "write" }
                session "n1" { policy = "write" }
                service "consul-snapshot" { policy = "write" }
                """;
            await().until(() -> agent.put(
                            "/v1/acl/policy" + asRoot, "{\"Name\": \"p\", \"Rules\": " + GoQuote.quote(rules) + "}")
                    .contains("\"ID\""));
            agent.put(
                    "/v1/acl/token" + asRoot, "{\"SecretID\": \"" + LIMITED + "\", \"Policies\": [{\"Name\": \"p\"}]}");
            Run denied = Run.of(agent.address(), "snapshot", "agent", "-interval=0", "-local-path=" + directory);
            assertThat(denied.code()).isEqualTo(1);
            assertThat(denied.error()).contains("Permission denied");

            String[] arguments = {"-token=" + LIMITED, "-local-path=" + directory};
            try (Daemon first = new Daemon(agent, arguments)) {
                await().until(() -> agent.get("/v1/praetor/backup" + asRoot).contains("\"LastSuccess\": \""));
                String status = agent.get("/v1/praetor/backup" + asRoot);
                try (Daemon _ = new Daemon(agent, arguments)) {
                    await().until(() -> count(agent.get("/v1/agent/checks" + asRoot), ALIVE) == 2);
                    assertThat(count(agent.get("/v1/agent/checks" + asRoot), SAVING))
                            .isEqualTo(1);

                    first.stop();

                    await().until(() -> agent.get("/v1/agent/checks" + asRoot).contains(SAVING));
                    assertThat(agent.get("/v1/praetor/backup" + asRoot)).isEqualTo(status);
                }
            }
            assertThat(files(directory)).hasSize(1);
            assertThat(agent.get("/v1/agent/services" + asRoot)).doesNotContain("consul-snapshot");
            assertThat(agent.get("/v1/session/list" + asRoot).strip()).isEqualTo("[]");
        }
    }

    @Test
    void logsInWithAnAuthMethodAndOutAgain() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String content = base64.encodeToString("{\"alg\":\"RS256\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(
                        ("{\"iat\":1,\"exp\":" + Instant.now().plusSeconds(3600).getEpochSecond() + "}")
                                .getBytes(UTF_8));
        Signature signer = Signature.getInstance("SHA256withRSA");
        signer.initSign(keys.getPrivate());
        signer.update(content.getBytes(UTF_8));
        Path jwt = Files.writeString(directory.resolve("jwt"), content + "." + base64.encodeToString(signer.sign()));
        String pem = "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()) + "\n-----END PUBLIC KEY-----\n";
        try (DevAgent agent =
                DevAgent.start("acl { enabled = true, default_policy = \"deny\", tokens { initial_management = \""
                        + ROOT + "\" } }")) {
            String asRoot = "?token=" + ROOT;
            String method = "{\"Name\": \"m\", \"Type\": \"jwt\", \"Config\": {\"JWTValidationPubKeys\": ["
                    + GoQuote.quote(pem) + "]}}";
            await().until(() ->
                    agent.put("/v1/acl/auth-method" + asRoot, method).contains("CreateIndex"));
            agent.put(
                    "/v1/acl/binding-rule" + asRoot,
                    "{\"AuthMethod\": \"m\", \"BindType\": \"policy\", \"BindName\": \"global-management\"}");

            Run run = Run.of(
                    agent.address(),
                    "snapshot",
                    "agent",
                    "-interval=0",
                    "-local-path=" + directory.resolve("backups"),
                    "-login-auth-method=m",
                    "-login-bearer-token-file=" + jwt,
                    "-login-meta=a=b");

            assertThat(run.code()).as(run.error()).isZero();
            assertThat(files(directory.resolve("backups"))).hasSize(1);
            assertThat(agent.get("/v1/acl/tokens" + asRoot + "&authmethod=m").strip())
                    .isEqualTo("[]");
        }
    }

    @Test
    void failingAgentReportsTheErrorAndGivesTheLockToAnother() throws IOException {
        Path blocked = Files.writeString(directory.resolve("blocked"), "");
        Path working = directory.resolve("working");
        try (DevAgent agent = DevAgent.start();
                Daemon _ = new Daemon(agent, "-local-path=" + blocked, "-interval=1s", "-max-failures=2")) {
            await().until(() -> agent.get("/v1/agent/checks").contains("failed to save the snapshot"));
            try (Daemon _ = new Daemon(agent, "-local-path=" + working)) {
                await().until(() -> agent.get("/v1/praetor/backup").contains(working.toString()));
            }
        }
    }

    @Test
    void embeddedScheduleKeepsItsStatusAcrossARestore() throws IOException {
        try (DevAgent agent =
                DevAgent.start("snapshot_agent { embedded = true, local_storage { path = \"" + directory + "\" } }")) {
            await().until(() -> agent.get("/v1/praetor/backup").contains("\"LastSuccess\": \""));
            String status = agent.get("/v1/praetor/backup");
            String saved = files(directory).getFirst();

            assertThat(Run.of(
                                    agent.address(),
                                    "snapshot",
                                    "restore",
                                    directory.resolve(saved).toString())
                            .code())
                    .isZero();

            await().until(() -> agent.get("/v1/praetor/backup").equals(status));
            assertThat(files(directory)).containsExactly(saved);
        }
    }
}

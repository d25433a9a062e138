package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.build.Ports;
import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Role;
import dev.praetor.client.Service;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Postgres;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the check fields that Consul lacks on a real agent, against a real PostgreSQL server. */
@Tag("slow")
class ExtendedChecksTest {

    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final int PORT = Ports.free();

    /** The URL without its scheme and port, the status, and part of the output. */
    private static final String LOGINS = """
        trusted@127.0.0.1/postgres?sslmode=disable           | passing  | , timeline 1, started 2
        clear:s3cret@127.0.0.1/postgres?sslmode=disable      | passing  | Success
        clear:s3cret2@127.0.0.1/postgres                     | critical | password authentication failed
        scram:s3cret@127.0.0.1/postgres?sslmode=disable      | passing  | Success
        scram:s3cret2@127.0.0.1/postgres                     | critical | password authentication failed
        scram@127.0.0.1/postgres                             | critical | the URL has none
        scram:s3cret@127.0.0.1/missing                       | critical | does not exist (SQLSTATE 3D000)
        unicode:s3cret%40%E2%85%A8@127.0.0.1/postgres        | passing  | Success
        legacy:s3cret@127.0.0.1/postgres                     | passing  | Success (primary)
        legacy:s3cret2@127.0.0.1/postgres                    | critical | password authentication failed
        stranger@127.0.0.1/postgres                          | critical | no pg_hba.conf entry
        tls:s3cret@127.0.0.1/postgres?sslmode=disable        | critical | no encryption
        tls:s3cret@127.0.0.1/postgres                        | passing  | Success
        tls:s3cret@127.0.0.2/postgres?sslmode=require        | passing  | Success
        tls:s3cret@127.0.0.1/postgres?sslmode=verify-full    | passing  | Success
        tls:s3cret@127.0.0.2/postgres?sslmode=verify-full    | critical | x509
        plain:s3cret@127.0.0.1/postgres?sslmode=prefer       | passing  | Success
        plain:s3cret@127.0.0.1/postgres?sslmode=require      | critical | SSL encryption
        """;

    @TempDir
    static Path database;

    @TempDir
    Path directory;

    @BeforeAll
    static void startPostgres() throws IOException {
        ExternalProgram.require("openssl");
        asPostgres("""
            initdb -D data --auth=reject --locale=C --encoding=UTF8 --no-sync
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db \\
                -addext subjectAltName=IP:127.0.0.1 -keyout data/server.key -out data/server.crt
            cat >data/pg_hba.conf <<END
            host all trusted 127.0.0.0/8 trust
            host all clear 127.0.0.0/8 password
            host all scram 127.0.0.0/8 scram-sha-256
            host all legacy,unicode 127.0.0.0/8 md5
            hostssl all tls 127.0.0.0/8 scram-sha-256
            hostnossl all plain 127.0.0.0/8 scram-sha-256
            END
            {
                printf "CREATE USER %s PASSWORD 's3cret'\\n" trusted clear scram tls plain
                echo "CREATE USER unicode PASSWORD 's3cret@IX'"
                echo "SET password_encryption = md5; CREATE USER legacy PASSWORD 's3cret'"
            } | postgres --single -F -D data postgres
            pg_ctl start -D data -l log -o "-F -l -k '' -h 127.0.0.1,127.0.0.2 -B 16MB -c log_statement=all"
            """);
    }

    @AfterAll
    static void stopPostgres() throws IOException {
        if (Files.exists(database.resolve("data/postmaster.pid"))) {
            asPostgres("pg_ctl stop -D data -m immediate");
        }
    }

    private static void asPostgres(String script) throws IOException {
        Map<String, String> environment =
                Map.of("PATH", Postgres.binDirectory() + ":" + System.getenv("PATH"), "PGPORT", Integer.toString(PORT));
        List<String> command = new ArrayList<>();
        if (ROOT) {
            ExternalProgram.run(database, Map.of(), "chown", "postgres", ".");
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.addAll(List.of("sh", "-ec", script));
        ExternalProgram.run(database, environment, command.toArray(String[]::new));
    }

    @Test
    void logsInWithEachAuthenticationMethodAndSslMode() throws IOException {
        List<String[]> logins =
                LOGINS.lines().map(line -> line.split(" +\\| ", -1)).toList();
        Map<String, String> trust =
                Map.of("SSL_CERT_FILE", database.resolve("data/server.crt").toString());
        try (TestAgent agent = TestAgent.dev(directory, trust);
                PraetorClient client =
                        PraetorClient.builder().addresses(agent.url()).build()) {
            for (int row = 0; row < logins.size(); row++) {
                Check check = Check.postgres(url(logins.get(row)[0]))
                        .role(Role.PRIMARY)
                        .every(Duration.ofSeconds(1));
                client.services().register(Service.named("db" + row).check(check));
            }
            for (int row = 0; row < logins.size(); row++) {
                awaitCheck(agent, "db" + row, logins.get(row)[1], logins.get(row)[2]);
            }
            assertNothingShowsTheFields(agent);
        }
        assertThat(Files.readAllLines(database.resolve("log")))
                .filteredOn(line -> line.contains("statement:"))
                .isNotEmpty()
                .allMatch(line ->
                        line.endsWith("SELECT pg_is_in_recovery()") || line.endsWith("FROM pg_control_system()"));
    }

    @Test
    void fieldsWorkInFilesAndSurviveReloadAndRestart() throws IOException {
        int httpPort = Ports.free();
        Path configured = Files.writeString(directory.resolve("file.hcl"), services("file", "primary", httpPort, 404));
        Files.writeString(directory.resolve("cli.hcl"), services("cli", "replica", httpPort, 404));
        List<String> flags = List.of("-config-file", configured.toString());
        HttpServer web = HttpServer.create(new InetSocketAddress("127.0.0.1", httpPort), 0);
        web.start();
        try {
            try (TestAgent agent = TestAgent.durable(directory, flags)) {
                ExternalProgram.run(
                        directory, agent.environment(), Executable.path(), "services", "register", "cli.hcl");
                awaitCheck(agent, "file-db", "passing", "Success (primary)");
                awaitCheck(agent, "file-web", "critical", "does not match ExpectBody");
                awaitCheck(agent, "file-untrusted", "critical", "unknown authority");

                Files.writeString(configured, services("file", "replica", httpPort, 401));
                assertThat(agent.put("/v1/agent/reload", "").statusCode()).isEqualTo(200);
                awaitCheck(agent, "file-db", "critical", "wrong role: the server is a primary");
                awaitCheck(agent, "file-web", "critical", "not in ExpectStatus");
                await().untilAsserted(() -> assertThat(agent.get("/v1/praetor/explain/health?service=file-web")
                                .body())
                        .contains("the status and body that the check expects"));

                HttpResponse<String> rejected = agent.put("/v1/agent/service/register", """
                    {"Name": "cli-db", "Check": {"PostgreSQL": "postgres://u:s3cret@", "Interval": "1s"}}\
                    """);
                assertThat(rejected.statusCode()).isEqualTo(400);
                assertThat(rejected.body()).contains("PostgreSQL").doesNotContain("s3cret");
                assertNothingShowsTheFields(agent);
            }
            web.createContext("/", exchange -> {
                exchange.sendResponseHeaders(404, 0);
                exchange.getResponseBody().write("ready".getBytes(StandardCharsets.UTF_8));
                exchange.close();
            });
            try (TestAgent agent = TestAgent.durable(directory, flags)) {
                awaitCheck(agent, "cli-db", "critical", "wrong role");
                awaitCheck(agent, "cli-web", "passing", "ready");
                web.removeContext("/");
                awaitCheck(agent, "cli-web", "critical", "does not match ExpectBody");
            }
        } finally {
            web.stop(0);
        }
    }

    private static String services(String prefix, String role, int httpPort, int status) {
        return """
            service {
              name = "%1$s-db"
              check { postgresql = "%2$s", role = "%3$s", interval = "1s" }
            }
            service {
              name = "%1$s-untrusted"
              check { postgresql = "%2$s?sslmode=verify-full", interval = "1s" }
            }
            service {
              name = "%1$s-web"
              check { http = "http://127.0.0.1:%4$d/", expect_status = [%5$d], expect_body = "ready|s3cret", interval = "1s" }
            }
            """.formatted(prefix, url("scram:s3cret@127.0.0.1/postgres"), role, httpPort, status);
    }

    private static URI url(String target) {
        return URI.create("postgres://" + target.replace("/", ":" + PORT + "/"));
    }

    private static void awaitCheck(TestAgent agent, String service, String status, String output) {
        await().untilAsserted(() -> assertThat(agent.get("/v1/agent/health/service/name/" + service + "?pretty")
                        .body())
                .contains("\"Status\": \"" + status + "\"", output));
    }

    private static void assertNothingShowsTheFields(TestAgent agent) {
        for (String path : List.of("agent/self", "agent/checks", "agent/services", "health/state/any")) {
            assertThat(agent.get("/v1/" + path).body())
                    .doesNotContain("s3cret", "\"PostgreSQL\":", "\"ExpectStatus\":");
        }
        assertThat(agent.log()).doesNotContain("s3cret");
    }
}

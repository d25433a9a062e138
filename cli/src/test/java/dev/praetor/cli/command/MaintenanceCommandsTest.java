package dev.praetor.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.cli.fixture.DevAgent;
import dev.praetor.cli.fixture.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** cli.md section 2.1, rows maint, monitor and reload. */
class MaintenanceCommandsTest {

    private static final String UNREACHABLE = "127.0.0.1:1";
    private static final String REFUSED =
            "dial tcp 127.0.0.1:1: connect: connection refused; check that an agent is running and listens on this"
                    + " address\n";

    @SuppressWarnings("NullAway.Init") // initialized in @BeforeEach
    private DevAgent agent;

    @BeforeEach
    void startAgent() {
        agent = DevAgent.start();
    }

    @AfterEach
    void stopAgent() {
        agent.close();
    }

    private Run run(String... arguments) {
        return Run.of(agent.address(), arguments);
    }

    @Test
    void togglesNodeMaintenance() {
        assertThat(run("maint").out()).isEmpty();
        assertThat(run("maint", "-enable").out()).isEqualTo("Node maintenance is now enabled\n");
        assertThat(run("maint", "-enable", "-reason=later").code()).isZero();
        assertThat(run("maint").out()).isEqualTo("""
            Node:
              Name:   n1
              Reason: Maintenance mode is enabled for this node, but no reason was provided. This is a default message.

            """);
        assertThat(run("maint", "-disable").out()).isEqualTo("Node maintenance is now disabled\n");
        assertThat(run("maint", "-disable").code()).isZero();
        assertThat(run("maint").out()).isEmpty();
    }

    @Test
    void togglesServiceMaintenance() {
        agent.put("/v1/agent/service/register", "{\"ID\":\"web 1\",\"Name\":\"web\"}");
        assertThat(run("maint", "-enable", "-service=web 1", "-reason=disk <full>")
                        .out())
                .isEqualTo("Service maintenance is now enabled for \"web 1\"\n");
        assertThat(run("maint").out()).isEqualTo("Service:\n  ID:     web 1\n  Reason: disk <full>\n\n");
        assertThat(run("maint", "-disable", "-service=web 1").out())
                .isEqualTo("Service maintenance is now disabled for \"web 1\"\n");
        assertThat(run("maint", "-disable", "-service=web").error())
                .isEqualTo("Error disabling service maintenance: Unexpected response code: 404 (Unknown service ID"
                        + " \"web\". Ensure that the service ID is passed, not the service name.)\n");
    }

    @Test
    void listsAReasonAsOneLineOfText() {
        assertThat(run("maint", "-enable", "-reason=disk\u001b[2J\n\nService:\n  ID: db")
                        .code())
                .isZero();
        assertThat(run("maint").out()).isEqualTo("Node:\n  Name:   n1\n  Reason: disk\\x1b[2J Service: ID: db\n\n");
        assertThat(run("maint", "-format=json").out()).contains("\\n\\nService:");
    }

    @Test
    void remoteMaintenanceIsTheAgentsOwnMode() {
        agent.put("/v1/agent/service/register", "{\"ID\":\"web 1\",\"Name\":\"web\"}");
        assertThat(run("maint", "-enable", "-node=n1", "-service=web 1", "-reason=disk <full>")
                        .out())
                .isEqualTo("Service maintenance is now enabled for \"web 1\" on node \"n1\"\n");
        assertThat(run("maint", "-enable", "-node=n1", "-reason=r").out())
                .isEqualTo("Node maintenance is now enabled for \"n1\"\n");
        assertThat(run("maint", "-node=n1").out())
                .isEqualTo("Node:\n  Name:   n1\n  Reason: r\n\nService:\n  ID:     web 1\n  Reason: disk <full>\n\n")
                .isEqualTo(run("maint").out());

        assertThat(run("maint", "-disable", "-node=n1", "-service=web 1").error())
                .isEqualTo("Node \"n1\" is in maintenance mode, so the instance stays out of discovery.\n");
        assertThat(run("maint", "-disable").code()).isZero();
        assertThat(run("maint", "-node=n1", "-format=json").out()).isEqualTo("[]\n");
    }

    @Test
    void warnsIfADrainLeavesNoPassingInstance() {
        for (String instance : List.of("web-1", "web-2", "api-1")) {
            agent.put(
                    "/v1/agent/service/register",
                    "{\"ID\": \"%s\", \"Name\": \"%s\"}".formatted(instance, instance.substring(0, 3)));
        }
        agent.put("/v1/agent/service/register", "{\"Name\": \"broken\", \"Check\": {\"TTL\": \"1h\"}}");
        assertThat(run("maint", "-enable", "-service=web-1").error()).isEmpty();
        assertThat(run("maint", "-enable", "-service=broken").error()).isEmpty();

        for (String last : List.of("maint -enable -service=web-2", "maint -enable -service=web-2 -node=n1")) {
            Run drain = run(last.split(" ", -1));
            assertThat(drain.error()).isEqualTo("Warning: this leaves no passing instance of \"web\".\n");
            assertThat(drain.out()).startsWith("Service maintenance is now enabled");
            assertThat(drain.code()).isZero();
            assertThat(run("maint", "-disable", "-service=web-2").error()).isEmpty();
        }
        assertThat(run("maint", "-enable").error())
                .isEqualTo("Warning: this leaves no passing instance of \"api\", \"web\".\n");
    }

    @Test
    void historyShowsADrainAndItsEndAsChanges() {
        agent.put("/v1/agent/service/register", "{\"ID\":\"web-1\",\"Name\":\"web\"}");
        run("maint", "-enable", "-service=web-1", "-reason=bad\ndisk");
        run("maint", "-enable", "-node=n1");
        run("maint", "-disable", "-node=n1", "-service=web-1");
        run("maint", "-disable");

        assertThat(run("history", "-kind=maintenance").out().replaceAll("(?m)^\\d+  \\S+  ", ""))
                .isEqualTo("""
                    end     maintenance of node n1  request from 127.0.0.1 via n1
                    end     maintenance of web (web-1 on n1)  request from 127.0.0.1 via n1
                    start   maintenance of node n1  drained from 127.0.0.1 via n1
                    start   maintenance of web (web-1 on n1)  drained from 127.0.0.1 via n1: "bad\\ndisk"
                    """);
    }

    @Test
    void historyShortensALongReason() {
        run("maint", "-enable", "-reason=" + "x".repeat(5000));
        run("maint", "-disable");

        assertThat(run("history", "-kind=maintenance").out()).contains(": \"" + "x".repeat(1024) + "...\"\n");
    }

    @Test
    void mistakenRemoteTargetDrainsNothing() {
        assertThat(run("maint", "-enable", "-node=").error()).isEqualTo("-node must not be empty\n");
        assertThat(run("maint", "-enable", "-node=n1", "-service=").error()).isEqualTo("-service must not be empty\n");
        assertThat(run("maint", "-enable", "-node=n1", "web").error()).contains("Unexpected argument \"web\"");
        assertThat(run("maint", "-enable", "web", "-node=n2").error()).contains("-node follows an argument");
        assertThat(run("maint", "-enable", "-datacenter=dc2").error()).isEqualTo("-datacenter requires -node\n");
        assertThat(run("maint", "-enable", "-node=n1", "-datacenter=dc2").error())
                .endsWith("No path to datacenter)\n");
        assertThat(run("maint", "-enable", "-node=n1", "-reason=a\nb").error())
                .contains("400 (Reason must be one line");
        assertThat(run("maint", "-enable", "-node=n2").error())
                .startsWith("Error enabling node maintenance: The catalog has no node \"n2\". Nothing was changed.");
        assertThat(run("maint", "-node=n2").error()).contains("node \"n2\" is not in the catalog");
        assertThat(run("maint").out()).isEmpty();
    }

    @Test
    void reportsMaintenanceErrors() {
        assertThat(run("maint", "-enable", "-disable").error())
                .isEqualTo("Only one of -enable or -disable may be provided\n");
        assertThat(run("maint", "-disable", "-reason=r").error())
                .isEqualTo("Reason may only be provided with -enable\n");
        assertThat(run("maint", "-service=x").error()).isEqualTo("Service requires either -enable or -disable\n");
        Run unreachable = Run.of(UNREACHABLE, "maint", "-enable");
        assertThat(unreachable.error())
                .isEqualTo("Error enabling node maintenance: Put"
                        + " \"http://127.0.0.1:1/v1/agent/maintenance?enable=true&reason=\": " + REFUSED);
        assertThat(unreachable.code()).isEqualTo(1);
        assertThat(Run.of(UNREACHABLE, "maint").error())
                .isEqualTo("Error querying Consul agent: Get \"http://127.0.0.1:1/v1/agent/self\": " + REFUSED);
    }

    @Test
    void reloadsTheConfiguration() {
        Run run = run("reload");
        assertThat(run.out()).isEqualTo("Configuration reload triggered\n");
        assertThat(run.code()).isZero();
        assertThat(agent.reloads()).isEqualTo(1);
        assertThat(Run.of(UNREACHABLE, "reload").error())
                .isEqualTo("Error reloading: Put \"http://127.0.0.1:1/v1/agent/reload\": " + REFUSED);
    }

    @Test
    void rejectsAnUnknownLogLevel() {
        Run run = run("monitor", "-log-level=nope");
        assertThat(run.error())
                .isEqualTo("Error starting monitor: Unexpected response code: 400 (Unknown log level: nope)\n");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run("monitor", "-log-json", "-log-level=nope").error()).startsWith("Error starting JSON monitor: ");
    }

    @Test
    void streamsTheLog() {
        Run run = Run.start(agent.address(), "monitor", "-log-level=debug");
        // The stream omits earlier lines, so keep generating log lines until one appears.
        await().until(() -> {
            agent.put("/v1/agent/check/register", "{\"Name\":\"beat\",\"TTL\":\"10s\"}");
            return run.out().contains("[DEBUG] ");
        });
        assertThat(run.hasExited()).isFalse();
    }

    @Test
    void reportsThatTheAgentClosedTheStream() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread responder = Thread.ofVirtual().start(() -> respondWithOneLine(server));
            Run run = Run.of("127.0.0.1:" + server.getLocalPort(), "monitor");
            responder.join();
            assertThat(run.out())
                    .isEqualTo("a line\n\nRemote side ended the monitor! Check that the agent is still running.\n");
            assertThat(run.code()).isEqualTo(1);
        }
    }

    /** A reverse proxy may change how the end of the body is marked. */
    @ParameterizedTest
    @ValueSource(strings = {"Connection: close", "Content-Length: 1000"})
    void printsAStreamWithoutChunksAsItArrives(String header) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Run run = Run.start("127.0.0.1:" + server.getLocalPort(), "monitor");
            try (Socket client = server.accept()) {
                String response = "HTTP/1.1 200 OK\r\n" + header + "\r\n\r\na line\n";
                client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                await().until(() -> run.out().equals("a line\n"));
            }
            await().until(run::hasExited);
            assertThat(run.out()).contains("Remote side ended the monitor!");
        }
    }

    private static void respondWithOneLine(ServerSocket server) {
        try (Socket client = server.accept()) {
            InputStream in = client.getInputStream();
            for (int newlines = 0; newlines < 2; ) {
                int read = in.read();
                newlines = read == '\n' ? newlines + 1 : read == '\r' ? newlines : 0;
            }
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n7\r\na line\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.praetor.interop.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.ConsulRaftClient;
import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.migration.raft.RaftServer;
import dev.praetor.rpc.Loops;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.TransportSecurity;
import dev.praetor.rpc.client.Dialer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the migration's Raft messages to the release of {@code hashicorp/raft} that Consul 1.21.4 uses. */
@Tag("slow")
final class RaftMessagesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final RaftServer PRAETOR = new RaftServer("p0", "127.0.0.1:1");
    private static final long TERM = 1002;

    /** The log holds the first configuration, the leader's no-op and one write, the last two in term 2. */
    private static final long LAST_INDEX = 3;

    @TempDir
    static Path module;

    private final Loops loops = Loops.create(1);
    private final ConsulRaftClient client = new ConsulRaftClient(new Dialer(loops, TransportSecurity.PLAIN), PRAETOR);
    private final List<ServerAddress> servers = new ArrayList<>();
    private final Process program;

    RaftMessagesTest() throws IOException {
        program = new ProcessBuilder(module.resolve("servers").toString())
                .redirectError(module.resolve("log").toFile())
                .start();
    }

    @BeforeAll
    static void build() {
        ExternalProgram.require("go");
        ExternalProgram.copy("go-raft", module);
        ExternalProgram.run(module, Map.of(), "go", "build", "-o", "servers", ".");
    }

    @BeforeEach
    void electAndWrite() throws IOException {
        for (int index = 0; index < 3; index++) {
            int port = URI.create("tcp://" + program.inputReader().readLine()).getPort();
            servers.add(new ServerAddress(
                    "dc1", "c" + index, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), false));
        }
        client.timeoutNow(servers.getFirst(), TIMEOUT);
        awaitOutput("state c0", "Leader");
        assertThat(run("write c0 before")).isEqualTo("ok");
        awaitOutput("last_log_index c1", "3");
        awaitOutput("last_log_index c2", "3");
    }

    @AfterEach
    void stop() {
        client.close();
        loops.close();
        program.destroyForcibly();
    }

    @Test
    void readingTheTermLeavesTheLeaderInPlace() throws IOException {
        sendToAll(AppendEntries.readTerm(), new RaftResponse(2, false, LAST_INDEX));

        assertThat(run("leader c1")).startsWith("c0@");
        assertThat(run("write c0 after")).isEqualTo("ok");
    }

    @Test
    void aFenceStopsWritesUntilTimeoutNow() throws IOException {
        fence();
        assertThat(run("write c0 fenced")).isEqualTo("node is not the leader");
        sendToAll(AppendEntries.heartbeat(TERM), new RaftResponse(TERM, true, LAST_INDEX));
        assertThat(run("leader c1")).isEqualTo("p0@127.0.0.1:1");

        client.timeoutNow(servers.get(1), TIMEOUT);

        awaitOutput("write c1 after", "ok");
        assertThat(client.appendEntries(servers.get(1), AppendEntries.heartbeat(TERM), TIMEOUT))
                .isEqualTo(new RaftResponse(TERM + 1, false, LAST_INDEX + 2));
    }

    @Test
    void commitsOnlyAMatchingLog() throws IOException {
        fence();

        sendToAll(AppendEntries.commit(TERM, LAST_INDEX, 1, LAST_INDEX), new RaftResponse(TERM, false, LAST_INDEX));
        sendToAll(AppendEntries.commit(TERM, LAST_INDEX, 2, LAST_INDEX), new RaftResponse(TERM, true, LAST_INDEX));

        awaitOutput("read c1", "before");
        awaitOutput("read c2", "before");
    }

    @Test
    void sealsInstallsASnapshotAndHandsBack() throws IOException {
        fence();
        sendToAll(
                AppendEntries.configuration(TERM, LAST_INDEX, 2, List.of(PRAETOR)),
                new RaftResponse(TERM, true, LAST_INDEX));
        assertThat(run("latest_configuration c2")).isEqualTo("[{Suffrage:Voter ID:p0 Address:127.0.0.1:1}]");

        String state = "0123456789".repeat(200_000);
        for (ServerAddress server : servers) {
            assertThat(install(server, state, state.length())).isEqualTo(new RaftResponse(TERM, true, 0));
        }
        assertThat(run("read c2")).isEqualTo(state);

        List<RaftServer> voters = servers.stream()
                .map(server -> new RaftServer(server.nodeName(), server.hostAndPort()))
                .toList();
        sendToAll(AppendEntries.configuration(TERM, 500, TERM, voters), new RaftResponse(TERM, true, 500));
        client.timeoutNow(servers.get(2), TIMEOUT);
        awaitOutput("write c2 after", "ok");
        awaitOutput("last_log_index c0", "503");
    }

    @Test
    void aBadSnapshotFailsAndKeepsTheState() throws IOException {
        fence();
        ServerAddress server = servers.getFirst();

        assertThatThrownBy(() -> install(server, "damaged", 7)).hasMessageEndingWith("damaged state");
        assertThatThrownBy(() -> install(server, "short", 6)).hasMessageEndingWith("declared size of 6 bytes");
        assertThatThrownBy(() -> install(server, "too long", 6)).hasMessageEndingWith("declared size of 6 bytes");

        fence();
        assertThat(run("read c0")).isEqualTo("before");
    }

    private void fence() throws IOException {
        sendToAll(AppendEntries.fence(TERM), new RaftResponse(TERM, true, LAST_INDEX));
    }

    private void sendToAll(AppendEntries request, RaftResponse expected) throws IOException {
        for (ServerAddress server : servers) {
            assertThat(client.appendEntries(server, request, TIMEOUT))
                    .as(server.nodeName())
                    .isEqualTo(expected);
        }
    }

    private RaftResponse install(ServerAddress server, String state, long size) throws IOException {
        InstallSnapshot request = new InstallSnapshot(TERM, 500, TERM, List.of(PRAETOR), LAST_INDEX + 1, size);
        return client.installSnapshot(server, request, new ByteArrayInputStream(state.getBytes(UTF_8)), TIMEOUT);
    }

    private void awaitOutput(String command, String expected) {
        await().untilAsserted(() -> assertThat(run(command)).as(command).isEqualTo(expected));
    }

    private String run(String command) throws IOException {
        program.outputWriter().append(command).append('\n').flush();
        return program.inputReader().readLine();
    }
}

package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** semantics.md 5.3, against a fake Docker engine. */
class DockerProberTest {

    private static final String CREATED = "HTTP/1.1 201 Created\r\nContent-Length: 13\r\n\r\n{\"Id\":\"e123\"}";

    @TempDir
    private Path directory;

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        timers.close();
    }

    private CheckResult probe(String host) {
        return probe(host, "60s");
    }

    private CheckResult probe(String host, String timeout) {
        String fields = "\"Interval\":\"1s\",\"Timeout\":\"" + timeout
                + "\",\"DockerContainerID\":\"web\",\"Args\":[\"test\",\"a\\\"b\"]";
        return new DockerProber(
                        Definitions.of(fields).probe(), 4096, timers, Map.of("DOCKER_HOST", host), new CheckLog("test"))
                .probe();
    }

    private ServerSocketChannel unixEngine(String... responses) throws IOException {
        ServerSocketChannel engine = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        engine.bind(UnixDomainSocketAddress.of(directory.resolve("engine")));
        Thread.ofVirtual().start(() -> serve(engine, responses));
        return engine;
    }

    private void serve(ServerSocketChannel engine, String... responses) {
        for (String response : responses) {
            try (SocketChannel client = engine.accept()) {
                InputStream in = Channels.newInputStream(client);
                StringBuilder request = new StringBuilder();
                while (!request.toString().endsWith("\r\n\r\n")) {
                    request.append((char) in.read());
                }
                int length = request.indexOf("Content-Length") < 0
                        ? 0
                        : Integer.parseInt(request.toString().replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
                request.append(new String(in.readNBytes(length), StandardCharsets.UTF_8));
                requests.add(request.toString());
                Channels.newOutputStream(client).write(response.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static String exited(int code) {
        String body = "{\"ID\":\"e123\",\"Running\":false,\"ExitCode\":" + code + ",\"Pid\":7}";
        return "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private static String running(String code) {
        return "HTTP/1.1 200 OK\r\n\r\n{\"Running\":true,\"ExitCode\":" + code + "}";
    }

    private static String outputResponse(String output) {
        return "HTTP/1.1 200 OK\r\nContent-Type: application/vnd.docker.raw-stream\r\n\r\n" + output;
    }

    @Test
    void runsTheCommandInItsContainer() throws IOException {
        try (ServerSocketChannel engine = unixEngine(CREATED, outputResponse("fine\n"), exited(0))) {
            assertThat(engine.isOpen()).isTrue();
            assertThat(probe("unix://" + directory.resolve("engine"))).isEqualTo(CheckResult.passing("fine\n"));
        }
        assertThat(requests.poll())
                .startsWith("POST /containers/web/exec HTTP/1.1\r\nHost: docker\r\n")
                .endsWith("\"Cmd\":[\"test\",\"a\\\"b\"]}");
        assertThat(requests.poll()).startsWith("POST /exec/e123/start HTTP/1.1\r\n");
        assertThat(requests.poll()).startsWith("GET /exec/e123/json HTTP/1.1\r\n");
    }

    @Test
    void mapsExitCodesToStatusOverTcp() throws IOException {
        try (ServerSocketChannel engine = ServerSocketChannel.open()) {
            engine.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
            Thread.ofVirtual()
                    .start(() -> serve(
                            engine,
                            CREATED,
                            outputResponse("odd"),
                            exited(1),
                            CREATED,
                            outputResponse("bad"),
                            exited(2)));
            String host = "tcp://127.0.0.1:" + engine.socket().getLocalPort();
            assertThat(probe(host)).isEqualTo(CheckResult.warning("odd"));
            assertThat(probe(host)).isEqualTo(CheckResult.critical("bad"));
        }
    }

    @Test
    void waitsForTheExitCodeWhileTheCommandIsRunning() throws IOException {
        try (ServerSocketChannel engine =
                unixEngine(CREATED, outputResponse("odd"), running("null"), running("0"), exited(1))) {
            assertThat(probe("unix://" + engine.getLocalAddress())).isEqualTo(CheckResult.warning("odd"));
        }
    }

    @Test
    void timesOutIfTheCommandKeepsRunning() throws IOException {
        String[] responses = new String[10_000];
        Arrays.fill(responses, running("null"));
        responses[0] = CREATED;
        try (ServerSocketChannel engine = unixEngine(responses)) {
            assertThat(probe("unix://" + engine.getLocalAddress(), "300ms").output())
                    .startsWith("Timed out (300ms) running check");
        }
    }

    @Test
    void reportsWhyTheCommandDidNotRun() throws IOException {
        Path socket = directory.resolve("engine");
        assertThat(probe("unix://" + socket).output())
                .startsWith("create exec failed for container web: Post \"http://"
                        + socket.toString().replace("/", "%2F") + "/containers/web/exec\": dial unix " + socket
                        + ": connect: ");
        assertThat(probe("nowhere").output()).isEqualTo("unable to parse docker host `nowhere`");
        try (ServerSocketChannel engine = unixEngine(
                "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 409 Conflict\r\nContent-Length: 0\r\n\r\n")) {
            assertThat(engine.isOpen()).isTrue();
            assertThat(probe("unix://" + socket).output()).isEqualTo("create exec failed for unknown container web");
            assertThat(probe("unix://" + socket).output())
                    .isEqualTo("create exec failed since container web is paused or stopped");
        }
    }
}

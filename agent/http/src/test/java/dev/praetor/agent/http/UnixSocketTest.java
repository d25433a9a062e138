package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.socket.Subnet;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API on Unix sockets (config.md section 2, unix_sockets). */
final class UnixSocketTest {

    private final TestServer server = new TestServer();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        server.close();
    }

    private static String call(Path socket, String method) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            String request = method + " /v1/echo/a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
            ByteBuffer response = ByteBuffer.allocate(8192);
            while (channel.read(response) >= 0) {
                // until the server closes
            }
            return new String(response.array(), 0, response.position(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void replacesAStaleSocketFile() throws IOException {
        Path socket = directory.resolve("http.sock");
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(socket))
                .close();
        server.bind(socket, UnixSocketFile.DEFAULT);
        assertThat(call(socket, "GET")).startsWith("HTTP/1.1 200").endsWith("GET a ");
    }

    @Test
    void keepsAFileThatIsNotASocket() throws IOException {
        Path file = Files.writeString(directory.resolve("agent.hcl"), "precious");
        assertThatThrownBy(() -> server.bind(file, UnixSocketFile.DEFAULT)).hasMessageContaining("is not a socket");
        assertThat(file).hasContent("precious");
    }

    @Test
    void keepsTheSocketOfAnotherProcess() throws IOException {
        Path socket = directory.resolve("docker.sock");
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(socket));
            assertThatThrownBy(() -> server.bind(socket, UnixSocketFile.DEFAULT))
                    .hasMessageContaining("address already in use");
        }
    }

    @Test
    void setsTheMode() throws IOException {
        Path socket = directory.resolve("http.sock");
        server.bind(socket, new UnixSocketFile("", "", "0711"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                .isEqualTo("rwx--x--x");
    }

    @Test
    void reportsInvalidOwners() {
        Path socket = directory.resolve("http.sock");
        assertThatThrownBy(() -> server.bind(socket, new UnixSocketFile("nosuchuser", "", "")))
                .hasMessage(
                        "Failed setting up socket: failed to look up user nosuchuser: user: unknown user nosuchuser");
        assertThatThrownBy(() -> server.bind(directory.resolve("group.sock"), new UnixSocketFile("", "staff!", "")))
                .hasMessage("Failed setting up socket: invalid group specified: staff!");
        assertThatThrownBy(() -> server.bind(directory.resolve("mode.sock"), new UnixSocketFile("", "", "9x")))
                .hasMessage("Failed setting up socket: invalid mode specified: 9x");
    }

    @Test
    void reportsBindFailures() {
        Path nowhere = directory.resolve("none/http.sock");
        assertThatThrownBy(() -> server.bind(nowhere, UnixSocketFile.DEFAULT))
                .hasMessage("listen unix " + nowhere + ": bind: no such file or directory");
        Path tooLong = directory.resolve("a".repeat(200));
        assertThatThrownBy(() -> server.bind(tooLong, UnixSocketFile.DEFAULT))
                .hasMessageStartingWith("listen unix " + tooLong + ": bind: ");
    }

    /** As in Consul, which cannot tell where the client is. */
    @Test
    void rejectsWritesWhenWritersAreRestrictedToNetworks() throws IOException {
        HttpSettings defaults = HttpSettings.defaults();
        Path socket = directory.resolve("http.sock");
        server.bind(socket, UnixSocketFile.DEFAULT);
        server.reload(new HttpSettings(
                List.of(),
                List.of(),
                List.of(Subnet.of("127.0.0.0/8")),
                0,
                true,
                defaults.discoveryMaxStale(),
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                0,
                defaults.handshakeTimeout(),
                false,
                true,
                "allow",
                false,
                defaults.queryTimes(),
                null,
                HttpTimeouts.NONE,
                0,
                0));
        assertThat(call(socket, "PUT"))
                .startsWith("HTTP/1.1 500")
                .endsWith("unable to parse remote addr: address @: missing port in address");
        assertThat(call(socket, "GET")).startsWith("HTTP/1.1 200");
    }
}

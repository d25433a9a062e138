package dev.praetor.cli.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.file.DurableFile;
import dev.praetor.base.process.ChildProcess;
import dev.praetor.base.process.ProcessStreams;
import dev.praetor.base.tls.CertificateAuthority;
import dev.praetor.base.tls.CertificateContent;
import dev.praetor.base.tls.CertificateContentBuilder;
import dev.praetor.base.tls.CertificateUsage;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.PemText;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * Gives {@link CommandTraining} fixed responses over HTTP and HTTPS, on loopback. A real agent would cost several times
 * as much, and would offer its API to every local user. This is a process of its own, because the cache holds every class
 * that the recording process loads.
 */
public final class StandInAgent {

    /** Generous, because a busy machine or a CPU limit stretches the training. */
    private static final Duration TRAINING_LIMIT = Duration.ofMinutes(25);

    private static final int READ_MILLIS = 30_000;
    private static final int MAX_REQUEST_BYTES = 8192;

    /** By request path. */
    private final Map<String, String> responses = new HashMap<>();

    StandInAgent() throws IOException {
        try (InputStream table = StandInAgent.class.getResourceAsStream("responses.txt")) {
            for (String line : new String(table.readAllBytes(), UTF_8).lines().toList()) {
                String[] columns = line.split(" ", 2);
                responses.put(columns[0], columns[1]);
            }
        }
    }

    /**
     * Runs a command with the two URLs as further arguments, and exits with its status.
     *
     * @param arguments a directory for the CA file, then the command
     */
    public static void main(String[] arguments) throws IOException, TlsException, InterruptedException {
        Path caFile = Path.of(arguments[0], "stand-in-ca.pem");
        Identity identity = issue(caFile);
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        ServerSocket plain = new ServerSocket(0, 0, loopback);
        ServerSocket secure =
                TlsContexts.of(identity, List.of()).getServerSocketFactory().createServerSocket(0, 0, loopback);
        StandInAgent agent = new StandInAgent();
        Thread.ofPlatform().daemon().start(() -> agent.serve(plain));
        Thread.ofPlatform().daemon().start(() -> agent.serve(secure));

        List<String> command = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
        command.addAll(
                List.of("http://localhost:" + plain.getLocalPort(), "https://127.0.0.1:" + secure.getLocalPort()));
        Map<String, String> environment = Map.of(
                "CONSUL_HTTP_ADDR",
                "127.0.0.1:" + plain.getLocalPort(),
                "CONSUL_TLS_SERVER_NAME",
                "server.dc1.consul",
                "CONSUL_HTTP_TOKEN",
                "training",
                "CONSUL_CACERT",
                caFile.toString());
        int status;
        try (ChildProcess training =
                ChildProcess.start(command, environment, new ProcessStreams.Piped(new byte[0], (_, _) -> {}))) {
            status = training.awaitExit(TRAINING_LIMIT) ? training.await() : 1;
        }
        Files.delete(caFile);
        Runtime.getRuntime().halt(status);
    }

    /** Writes a new CA's certificate to a file, and returns a server identity that it has signed. */
    private static Identity issue(Path caFile) throws IOException, TlsException {
        KeyPair caKeys = CertificateAuthority.newKeys();
        CertificateContent ca = content("CN=Training CA").authority().build();
        CertificateAuthority authority = CertificateAuthority.of(ca.subject(), caKeys);
        X509Certificate root = authority.sign(ca, CertificateAuthority.newSerial(), caKeys.getPublic());
        DurableFile.replace(caFile, PemText.of(root));

        KeyPair keys = CertificateAuthority.newKeys();
        CertificateContent server = content("CN=server.dc1.consul")
                .hosts("server.dc1.consul", "127.0.0.1")
                .usage(CertificateUsage.SERVER)
                .build();
        X509Certificate leaf = authority.sign(server, CertificateAuthority.newSerial(), keys.getPublic());
        return new Identity(List.of(leaf), keys.getPrivate());
    }

    private static CertificateContentBuilder content(String name) {
        Instant now = Instant.now();
        return new CertificateContentBuilder(
                new X500Principal(name), now.minus(TRAINING_LIMIT), now.plus(TRAINING_LIMIT));
    }

    /** Serves one connection at a time, until the listener is closed. */
    void serve(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                socket.setSoTimeout(READ_MILLIS);
                socket.setTcpNoDelay(true);
                respond(socket);
            } catch (IOException _) {
                // The command fails, and its remaining classes are not cached.
            }
        }
    }

    private void respond(Socket socket) throws IOException {
        byte[] buffer = new byte[MAX_REQUEST_BYTES];
        // A command sends a small request in one piece.
        int length = Math.max(0, socket.getInputStream().read(buffer));
        String[] request = new String(buffer, 0, length, UTF_8).split(" ", 3);
        if (request.length < 3) {
            return;
        }
        String body = request[0].equals("GET") ? read(request[1]) : "true";
        String head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nX-Consul-Index: 1\r\n"
                + "Connection: close\r\nContent-Length: ";
        socket.getOutputStream().write((head + body.length() + "\r\n\r\n" + body).getBytes(UTF_8));
    }

    private String read(String target) {
        String path = target.split("\\?", 2)[0];
        return responses.getOrDefault(target.contains("keys") ? path + "?keys" : path, "{}");
    }
}

package dev.praetor.rpc.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;

/** A Consul agent run from {@code CONSUL_BINARY}, with its output redirected to a file. */
public final class Consul implements AutoCloseable {

    private final Process process;
    private final String http;
    private final HttpClient client = HttpClient.newHttpClient();

    /**
     * Starts an agent, or skips the test with a message if there is no binary.
     *
     * @param address the address of its HTTP API, which listens on a free port
     */
    public Consul(Path directory, String name, String address, String... arguments)
            throws IOException, InterruptedException {
        String binary = binary();
        int port = freePort(address);
        http = "http://" + address + ":" + port;
        List<String> command = new ArrayList<>(List.of(binary, "agent", "-node", name, "-client", address));
        command.addAll(List.of("-http-port", "" + port, "-dns-port", "-1", "-grpc-port", "-1"));
        if (minorVersion() < 10) {
            System.err.println("SKIPPED: a Consul before 1.10 lacks flags that are used here");
            Assumptions.abort("CONSUL_BINARY is older than 1.10");
        }
        // This flag was added in 1.14, and older releases reject it.
        if (minorVersion() >= 14) {
            command.addAll(List.of("-grpc-tls-port", "-1"));
        }
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
    }

    private static String binary() {
        String binary = System.getenv("CONSUL_BINARY");
        if (binary == null) {
            System.err.println("SKIPPED: no CONSUL_BINARY, so no test with a real Consul");
        }
        Assumptions.assumeTrue(binary != null, "CONSUL_BINARY names no program");
        return binary;
    }

    /** Returns the binary's minor version, or 21 if it does not report one. */
    public static int minorVersion() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(binary(), "version")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        Matcher release = Pattern.compile("v(\\d+)\\.(\\d+)\\.").matcher(output);
        return release.find() ? Integer.parseInt(release.group(2)) : 21;
    }

    public static int freePort(String address) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            return socket.getLocalPort();
        }
    }

    /** Returns the response body, or an empty string if the request fails. */
    public String get(String path) {
        return new String(bytes(path), StandardCharsets.UTF_8);
    }

    /** Returns the response body as bytes. */
    public byte[] bytes(String path) {
        return send(HttpRequest.newBuilder(URI.create(http + path)).GET().build());
    }

    public String put(String path, String body) {
        return put(path, body.getBytes(StandardCharsets.UTF_8));
    }

    public String put(String path, byte[] body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(http + path))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        return new String(send(request), StandardCharsets.UTF_8);
    }

    private byte[] send(HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();
        } catch (IOException cause) {
            return new byte[0];
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            return new byte[0];
        }
    }

    @Override
    public void close() {
        client.close();
        process.destroy();
        process.onExit()
                .orTimeout(10, TimeUnit.SECONDS)
                .exceptionally(cause -> {
                    process.destroyForcibly();
                    return process;
                })
                .join();
    }
}

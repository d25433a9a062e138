package dev.praetor.cli;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.cli.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP agent with scripted responses that records requests and runs commands against itself. */
public final class FakeAgent implements AutoCloseable {

    /** A command's exit code and output. */
    public record CommandResult(int code, String out, String error) {}

    private record Response(int status, byte[] body) {}

    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Headers> headers = new CopyOnWriteArrayList<>();
    private final Map<String, Response> responses = new ConcurrentHashMap<>();
    private final Map<String, String> responseHeaders = new ConcurrentHashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    public FakeAgent() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(request + (body.isEmpty() ? "" : " " + body));
            headers.add(exchange.getRequestHeaders());
            int query = request.indexOf('?');
            Response response = responses.getOrDefault(
                    query < 0 ? request : request.substring(0, query),
                    new Response(404, ("no answer for " + request).getBytes(StandardCharsets.UTF_8)));
            byte[] bytes = response.body();
            responseHeaders.forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        environment.put("CONSUL_HTTP_ADDR", "127.0.0.1:" + server.getAddress().getPort());
    }

    /** Sets the response for a method and path, such as {@code GET /v1/agent/self}. */
    public FakeAgent respond(String request, int status, String body) {
        return respond(request, status, body.getBytes(StandardCharsets.UTF_8));
    }

    public FakeAgent respond(String request, int status, byte[] body) {
        responses.put(request, new Response(status, body));
        return this;
    }

    public FakeAgent respond(String request, String body) {
        return respond(request, 200, body);
    }

    /** The listen address as {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds a header to every response. */
    public FakeAgent withHeader(String name, String value) {
        responseHeaders.put(name, value);
        return this;
    }

    public FakeAgent withEnv(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** All requests so far, each as method, path with query, and body. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    public String lastRequest() {
        return requests.getLast();
    }

    /** Returns a header of the last request, or the string {@code "null"} if it was absent. */
    public String lastHeader(String name) {
        return String.valueOf(headers.getLast().getFirst(name));
    }

    /** Runs a command against this agent. */
    public CommandResult run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(error, true, StandardCharsets.UTF_8),
                environment);
        int code = CommandLine.run(List.of(arguments), terminal);
        return new CommandResult(code, out.toString(StandardCharsets.UTF_8), error.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

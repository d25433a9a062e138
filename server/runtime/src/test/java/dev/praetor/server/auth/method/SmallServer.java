package dev.praetor.server.auth.method;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A test web server on a free port of 127.0.0.1 that returns canned responses and records requests. Thread-safe. */
final class SmallServer implements AutoCloseable {

    /** A recorded request. */
    record Received(String method, String path, Headers headers, String body) {}

    /** A canned response. */
    record Response(int code, Map<String, String> headers, byte[] body) {

        Response(int code, Map<String, String> headers, String body) {
            this(code, headers, body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private final HttpServer server;
    private final Map<String, Function<Received, Response>> responses = new ConcurrentHashMap<>();
    private final List<Received> requests = new CopyOnWriteArrayList<>();

    private SmallServer(HttpServer server) {
        this.server = server;
        server.createContext("/", this::respond);
        server.start();
    }

    static SmallServer start() throws IOException {
        return new SmallServer(HttpServer.create(address(), 0));
    }

    /** Starts an HTTPS server with a certificate from the given CA. */
    static SmallServer start(EphemeralCa ca) throws IOException, TlsException {
        HttpsServer server = HttpsServer.create(address(), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(TlsContexts.of(ca.issue("small server", "127.0.0.1"), List.of())));
        return new SmallServer(server);
    }

    private static InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    String url() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return scheme + "://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Sets the response for a path. Other paths return 404. */
    void respond(String path, int code, String type, String body) {
        respond(path, new Response(code, type.isEmpty() ? Map.of() : Map.of("Content-Type", type), body));
    }

    void respond(String path, Response response) {
        respond(path, request -> response);
    }

    void respond(String path, Function<Received, Response> handler) {
        responses.put(path, handler);
    }

    void respondJson(String path, String body) {
        respond(path, 200, "application/json", body);
    }

    List<Received> requests() {
        return requests;
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().toString();
            Received request = new Received(exchange.getRequestMethod(), path, exchange.getRequestHeaders(), body);
            requests.add(request);
            Response response = responses
                    .getOrDefault(path, unknown -> new Response(404, Map.of(), "nothing here"))
                    .apply(request);
            response.headers().forEach(exchange.getResponseHeaders()::set);
            byte[] bytes = response.body();
            exchange.sendResponseHeaders(response.code(), bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

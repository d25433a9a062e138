package dev.praetor.interop.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards a fixture's requests. Of those that contain a string, it fails the first and loses the second's response. */
final class LossyProxy implements AutoCloseable {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger attempts = new AtomicInteger();
    private final HttpServer server;
    private final SyncFixture direct;

    LossyProxy(SyncFixture direct, String lossy) throws IOException {
        this.direct = direct;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> forward(exchange, lossy));
        server.start();
    }

    private void forward(HttpExchange exchange, String lossy) throws IOException {
        try (exchange) {
            String target = exchange.getRequestURI() + (exchange.getRequestURI().getQuery() == null ? "?" : "&")
                    + "token=" + direct.token();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            int attempt = target.contains(lossy) ? attempts.incrementAndGet() : 0;
            if (attempt == 1) {
                exchange.sendResponseHeaders(503, -1);
                return;
            }
            HttpResponse<String> response = switch (exchange.getRequestMethod()) {
                case "PUT" -> direct.agent().put(target, body);
                case "DELETE" -> direct.agent().delete(target);
                default -> direct.agent().get(target);
            };
            if (attempt != 2) {
                response.headers()
                        .firstValue("X-Consul-Index")
                        .ifPresent(index -> exchange.getResponseHeaders().set("X-Consul-Index", index));
                exchange.sendResponseHeaders(response.statusCode(), 0);
                exchange.getResponseBody().write(response.body().getBytes(UTF_8));
            }
        }
    }

    SyncFixture fixture() {
        return new SyncFixture(
                direct.agent(),
                "127.0.0.1:" + server.getAddress().getPort(),
                direct.token(),
                direct.directory(),
                direct.prefix());
    }

    int attempts() {
        return attempts.get();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

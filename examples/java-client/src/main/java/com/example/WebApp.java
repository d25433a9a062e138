package com.example;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.client.Balancer;
import dev.praetor.client.Balancing;
import dev.praetor.client.Check;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * A web application that registers itself and, optionally, calls another service through a balancer. Run it with the
 * arguments {@code orders}, and again with {@code shop orders}.
 */
public final class WebApp implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer server;
    private final Optional<Balancer> upstream;
    private final Registration registration;

    WebApp(PraetorClient client, String name, Optional<String> calls) throws IOException {
        upstream = calls.map(service -> client.services().balancer(service, Balancing.LEAST_IN_FLIGHT));
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/health", exchange -> respond(exchange, 200, "ok"));
        server.createContext("/", exchange -> serve(exchange, name));
        server.start();
        registration = client.services()
                .register(Service.named(name)
                        .address("127.0.0.1")
                        .port(server.getAddress().getPort())
                        .check(Check.http("/health").every(Duration.ofSeconds(1))));
    }

    public static void main(String[] args) throws IOException {
        WebApp app = new WebApp(
                PraetorClient.create(),
                args.length == 0 ? "orders" : args[0],
                Stream.of(args).skip(1).findFirst());
        Runtime.getRuntime().addShutdownHook(new Thread(app::close));
        System.out.println(
                "Listening on http://127.0.0.1:" + app.server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange, String name) throws IOException {
        try {
            respond(
                    exchange,
                    200,
                    name + upstream.map(balancer -> " -> " + call(balancer)).orElse(""));
        } catch (PraetorException | CompletionException unavailable) {
            respond(exchange, 503, unavailable.getMessage());
        }
    }

    /** If an instance refuses the connection, {@code call} skips it until the health check has caught up. */
    private String call(Balancer balancer) {
        return balancer.call(instance -> http.sendAsync(
                        HttpRequest.newBuilder(instance.uri("/"))
                                .timeout(Duration.ofSeconds(5))
                                .build(),
                        HttpResponse.BodyHandlers.ofString()))
                .join()
                .body();
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Deregisters first, so that callers stop choosing this instance before it stops. */
    @Override
    public void close() {
        registration.close();
        server.stop(1);
        upstream.ifPresent(Balancer::close);
    }
}

package dev.praetor.interop.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.Registration;
import dev.praetor.client.Service;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications and the services that they call, and stops them after the test. */
final class Applications implements AfterEachCallback {

    /** The class path has all of these libraries. A test enables those that it needs. */
    private static final String[] DEFAULTS = {
        "spring.cloud.consul.enabled=false",
        "spring.cloud.gateway.enabled=false",
        "spring.cloud.gateway.server.webflux.enabled=false",
        "spring.main.web-application-type=none",
        "server.shutdown=immediate"
    };

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    <T extends AutoCloseable> T closeLater(T resource) {
        open.push(resource);
        return resource;
    }

    ConfigurableApplicationContext run(Class<?> source, String... properties) {
        return closeLater(new SpringApplicationBuilder(source)
                .properties(DEFAULTS)
                .run(List.of(properties).stream().map(each -> "--" + each).toArray(String[]::new)));
    }

    /** Starts a web server, and returns its port. If the function returns null, there is no response. */
    int server(Function<HttpExchange, String> response) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        closeLater(() -> server.stop(0));
        server.createContext("/", exchange -> {
            String body = response.apply(exchange);
            if (body != null) {
                exchange.getResponseHeaders().set("Content-Type", "text/plain");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
                exchange.close();
            }
        });
        server.start();
        return server.getAddress().getPort();
    }

    /** Registers an instance that responds with a text and the path that it received. */
    Registration instance(PraetorClient client, Service service, String text) throws IOException {
        return closeLater(
                client.services().register(service.port(server(exchange -> text + exchange.getRequestURI()))));
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}

package dev.praetor.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.tls.EphemeralCa;
import dev.praetor.base.tls.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both servers redirect {@code /old} to {@link #location}, and record every other request. */
final class RedirectTest {

    private static final Target OLD = new Target("/old");
    private static final Map<String, List<String>> TOKEN = Map.of(ConsulClient.TOKEN_HEADER, List.of("secret"));
    private static final byte[] VALUE = "value".getBytes(StandardCharsets.UTF_8);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private ClientTls tls;
    private HttpServer plain;
    private HttpsServer secure;
    private String plainUrl;
    private String secureUrl;
    private volatile int status = 308;
    private volatile String location = "";

    @BeforeEach
    void start() throws Exception {
        EphemeralCa ca = new EphemeralCa("test");
        tls = new ClientTls(null, List.of(ca.certificate()), "", true);
        InetSocketAddress loopback = new InetSocketAddress(GoAddress.of("127.0.0.1"), 0);
        plain = HttpServer.create(loopback, 0, "/", this::respond);
        secure = HttpsServer.create(loopback, 0, "/", this::respond);
        secure.setHttpsConfigurator(new HttpsConfigurator(TlsContexts.of(ca.issue("proxy", "127.0.0.1"), List.of())));
        plain.start();
        secure.start();
        plainUrl = "http://127.0.0.1:" + plain.getAddress().getPort();
        secureUrl = "https://127.0.0.1:" + secure.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        plain.stop(0);
        secure.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        boolean moved = exchange.getRequestURI().getPath().equals("/old");
        if (moved) {
            exchange.getResponseHeaders().set("Location", location);
        } else {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " [" + body + "] "
                    + exchange.getRequestHeaders().getFirst(ConsulClient.TOKEN_HEADER));
        }
        exchange.sendResponseHeaders(moved ? status : 200, -1);
        exchange.close();
    }

    private ConsulClient client(String url, Map<String, List<String>> headers) throws ClientException {
        return new ConsulClient(Address.parseAll(url, false), tls, ProxySettings.NONE, headers);
    }

    @Test
    void followsARedirectToHttpsWithTheTokenAndBody() throws ClientException {
        location = secureUrl + "/new?cas=1";
        client(plainUrl, TOKEN).put(OLD, VALUE).requireSuccess();
        status = 301;
        client(plainUrl, TOKEN).get(OLD).requireSuccess();
        assertThat(requests).containsExactly("PUT /new?cas=1 [value] secret", "GET /new?cas=1 [] secret");
    }

    @Test
    void sendsNoTokenOutOfTls() {
        location = plainUrl + "/new";
        assertThatThrownBy(() -> client(secureUrl, TOKEN).get(OLD))
                .hasMessageContaining("not following the redirect to " + plainUrl);
        assertThat(requests).isEmpty();
    }

    @Test
    void sendsOnlyAnonymousReadsToAnotherHost() throws ClientException {
        location = plainUrl.replace("127.0.0.1", "localhost") + "/new";
        assertThatThrownBy(() -> client(plainUrl, TOKEN).get(OLD)).hasMessageContaining("to another host");
        assertThatThrownBy(() -> client(plainUrl, Map.of()).put(OLD, VALUE)).hasMessageContaining("to another host");
        client(plainUrl, Map.of()).get(OLD).requireSuccess();
        assertThat(requests).containsExactly("GET /new [] null");
    }

    @Test
    void reportsAWriteThatARedirectWouldTurnIntoARead() {
        location = secureUrl + "/new";
        status = 301;
        assertThatThrownBy(() -> client(plainUrl, TOKEN).delete(OLD))
                .hasMessageContaining("turn the DELETE into a GET");
        assertThat(requests).isEmpty();
    }
}

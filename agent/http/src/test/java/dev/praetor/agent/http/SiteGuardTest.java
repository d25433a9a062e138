package dev.praetor.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests a browser may send to an agent on the same machine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SiteGuardTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String FORBIDDEN = "HTTP/1.1 403 Forbidden\r\n";

    private final TestServer server = new TestServer();

    @AfterAll
    void close() {
        server.close();
    }

    private static HttpSettings settings(List<Response.Header> headers, HttpSettings.@Nullable Hosts hosts) {
        HttpSettings defaults = HttpSettings.defaults();
        return new HttpSettings(
                headers,
                List.of(),
                List.of(),
                0,
                true,
                defaults.discoveryMaxStale(),
                defaults.kvMaxValueSize(),
                defaults.txnMaxRequestLength(),
                defaults.maxConnectionsPerClient(),
                defaults.handshakeTimeout(),
                false,
                true,
                "allow",
                false,
                defaults.queryTimes(),
                hosts,
                HttpTimeouts.NONE,
                0,
                0);
    }

    private static String call(TestServer server, String method, String host, String... headers) {
        String extraHeaders = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
        return server.exchange(
                method + " /v1/echo/k HTTP/1.1\r\nHost: " + host + "\r\n" + extraHeaders + "Connection: close\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"http://evil.example", "https://evil.example:8500", "null", "http://localhost.evil.example"})
    void rejectsCrossSiteWrites(String origin) {
        assertThat(call(server, "PUT", "localhost:8500", "Origin: " + origin))
                .startsWith(FORBIDDEN)
                .contains("\"" + origin + "\"")
                .contains("http_config.response_headers = { \"Access-Control-Allow-Origin\" = \"" + origin + "\" }");
        assertThat(call(server, "DELETE", "localhost:8500", "Origin: " + origin))
                .startsWith(FORBIDDEN);
        assertThat(call(server, "GET", "localhost:8500", "Origin: " + origin)).startsWith(OK);
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:8500, localhost:8500",
        "http://127.0.0.1:8500, localhost:8500",
        "http://[::1]:8500, [::1]:8500",
        "https://Consul.Example, consul.example",
    })
    void acceptsSameSiteWrites(String origin, String host) {
        assertThat(call(server, "PUT", host, "Origin: " + origin)).startsWith(OK);
    }

    /** By default, nginx sets Host to the agent's address. */
    @ParameterizedTest
    @ValueSource(strings = {"Sec-Fetch-Site: same-origin", "X-Forwarded-Host: consul.example"})
    void acceptsSameSiteWritesThroughAProxy(String header) {
        assertThat(call(server, "PUT", "127.0.0.1:8500", "Origin: https://consul.example", header))
                .startsWith(OK);
    }

    @Test
    void acceptsWritesWithoutAnOriginForAnyHost() {
        assertThat(call(server, "PUT", "anything.example")).startsWith(OK);
    }

    @ParameterizedTest
    @CsvSource({"*, 200", "http://dashboard.example, 200", "http://other.example, 403"})
    void acceptsWritesFromTheConfiguredCorsOrigin(String allowed, int status) {
        HttpSettings settings = settings(List.of(new Response.Header("access-control-allow-origin", allowed)), null);
        try (TestServer other = new TestServer(settings)) {
            assertThat(call(other, "PUT", "localhost", "Origin: http://dashboard.example"))
                    .startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void enforcesTheHostAllowlist() {
        try (TestServer guarded = new TestServer(
                settings(List.of(), new HttpSettings.Hosts(List.of("laptop", "consul", "alt.test."), false, false)))) {
            for (String host : List.of(
                    "localhost:8500",
                    "LOCALHOST",
                    "web.localhost",
                    "127.0.0.1:8500",
                    "127.9.9.9",
                    "[::1]:8500",
                    "192.168.1.7:8500",
                    "laptop:8500",
                    "consul.service.consul:8500")) {
                assertThat(call(guarded, "GET", host, "Accept-Language: en"))
                        .as(host)
                        .startsWith(OK);
            }
            for (String host :
                    List.of("evil.example:8500", "127.0.0.1.evil.example", "not.consul.example", "localhost.evil")) {
                assertThat(call(guarded, "GET", host, "Accept-Language: en"))
                        .as(host)
                        .startsWith(FORBIDDEN)
                        .contains("\"" + host + "\"")
                        .contains("http_config.response_headers");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | User-Agent: Go-http-client/1.1      | Accept: */*               | 200
        false | Accept-Language: *                  | Sec-Fetch-Mode: cors      | 200
        false | User-Agent: Mozilla/5.0 PowerShell  | Accept: */*               | 200
        false | User-Agent: Mozilla/5.0             | Accept: */*               | 403
        false | Referer: http://pages.example/      | X-Consul-Token: made-up   | 403
        true  | Referer: http://pages.example/      | X-Consul-Token: anonymous | 403
        true  | Referer: http://pages.example/      | X-Consul-Token: own       | 200
        """)
    void rejectsAForeignHostOnlyFromABrowserWithoutItsOwnToken(boolean acls, String first, String second, int status) {
        try (TestServer guarded = new TestServer(settings(List.of(), new HttpSettings.Hosts(List.of(), false, acls)))) {
            assertThat(call(guarded, "GET", "pages.example", first, second)).startsWith("HTTP/1.1 " + status);
        }
    }
}

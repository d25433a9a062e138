package dev.praetor.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class CheckCidrsTest {

    private final SleepingTimers timers = new SleepingTimers("test-timers");
    private final CheckCidrs cidrs = CheckCidrs.parse(List.of("127.0.0.1/32"));
    private ServerSocketChannel forbidden;

    @BeforeEach
    void listen() throws IOException {
        forbidden = ServerSocketChannel.open().bind(address("127.0.0.2"));
        forbidden.configureBlocking(false);
    }

    @AfterEach
    void close() throws IOException {
        forbidden.close();
        timers.close();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP,http://127.0.0.2",
        "HTTP,https://127.0.0.2",
        "TCP,127.0.0.2",
        "TCP,[::ffff:127.0.0.2]",
        "PostgreSQL,postgres://app@127.0.0.2",
        "GRPC,127.0.0.2",
        "H2PING,127.0.0.2"
    })
    void doesNotConnectToAForbiddenTarget(String field, String host) throws Exception {
        assertDenied(probe(field, host + ":" + forbidden.socket().getLocalPort()));
        assertThat(forbidden.accept()).isNull();
    }

    @Test
    void sendsNoDatagramToAForbiddenTarget() throws Exception {
        try (DatagramChannel target = DatagramChannel.open().bind(address("127.0.0.2"))) {
            target.configureBlocking(false);
            assertDenied(probe("UDP", "127.0.0.2:" + target.socket().getLocalPort()));
            assertThat(target.receive(ByteBuffer.allocate(1))).isNull();
        }
    }

    @Test
    void doesNotFollowARedirectToAForbiddenTarget() throws Exception {
        HttpServer allowed = HttpServer.create(address("127.0.0.1"), 0, "/", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", "http://127.0.0.2:" + forbidden.socket().getLocalPort());
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/ok") ? 200 : 302, -1);
            exchange.close();
        });
        allowed.start();
        try {
            String base = "http://localhost:" + allowed.getAddress().getPort();
            assertThat(probe("HTTP", base + "/ok").status()).isEqualTo("passing");
            assertDenied(probe("HTTP", base + "/moved"));
            assertThat(forbidden.accept()).isNull();
        } finally {
            allowed.stop(0);
        }
    }

    @Test
    void keepsOnlyTheAllowedAddressesOfAHost() throws IOException {
        assertThat(cidrs.allowed(List.of(address("127.0.0.2"), address("127.0.0.1"))))
                .containsExactly(address("127.0.0.1"));
    }

    @Test
    void judgesAWildcardAddressAsLoopback() throws Exception {
        try (ServerSocketChannel local = ServerSocketChannel.open().bind(address("127.0.0.1"))) {
            local.configureBlocking(false);
            String target = "0.0.0.0:" + local.socket().getLocalPort();
            assertThat(probe(CheckCidrs.parse(List.of("0.0.0.0/8")), "TCP", target)
                            .output())
                    .contains("127.0.0.1", "agentless.check_cidrs");
            assertThat(local.accept()).isNull();
            assertThat(probe("TCP", target).status()).isEqualTo("passing");
        }
    }

    @Test
    void neverAllowsTheUnspecifiedAddress() {
        CheckCidrs all = CheckCidrs.parse(List.of("0.0.0.0/0", "::/0"));
        assertThatThrownBy(() -> all.allowed(List.of(address("0.0.0.0"), address("::"))))
                .hasMessageContaining("agentless.check_cidrs");
    }

    @Test
    void treatsAMappedAddressAsIpv4() throws IOException {
        byte[] bytes = HexFormat.of().parseHex("00000000000000000000ffff7f000001");
        List<InetSocketAddress> mapped = List.of(new InetSocketAddress(Inet6Address.getByAddress("db", bytes, 0), 0));
        assertThat(cidrs.allowed(mapped)).isEqualTo(mapped);
        assertThatThrownBy(() -> CheckCidrs.parse(List.of("::/0")).allowed(mapped))
                .hasMessageContaining("agentless.check_cidrs");
    }

    private CheckResult probe(String field, String target) throws InterruptedException {
        return probe(cidrs, field, target);
    }

    private CheckResult probe(CheckCidrs allowed, String field, String target) throws InterruptedException {
        CheckType type = Definitions.of("\"" + field + "\":\"" + target + "\"").type();
        return new NetworkProbers(timers, Dialer.restrictedTo(allowed))
                .create(type, 4096, new CheckLog("test"))
                .probe();
    }

    private static void assertDenied(CheckResult result) {
        assertThat(result.status()).isEqualTo("critical");
        assertThat(result.output()).contains("127.0.0.2", "agentless.check_cidrs");
    }

    private static InetSocketAddress address(String host) {
        return new InetSocketAddress(GoAddress.of(host), 0);
    }
}

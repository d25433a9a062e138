package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.base.go.GoAddress;
import dev.praetor.build.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class SockDiagTest {

    private final SockDiag table = new SockDiag(SockDiag.Protocol.TCP);
    private final List<ServerSocketChannel> listeners = new ArrayList<>();
    private final int port = Ports.free(1).getFirst();

    SockDiagTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        table.close();
        for (ServerSocketChannel listener : listeners) {
            listener.close();
        }
    }

    private InetSocketAddress at(String host) {
        return new InetSocketAddress(GoAddress.of(host), port);
    }

    private ServerSocketChannel listen(StandardProtocolFamily family, InetSocketAddress address) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open(family);
        listeners.add(listener);
        return listener.setOption(StandardSocketOptions.SO_REUSEPORT, address.getPort() != 0)
                .bind(address);
    }

    @ParameterizedTest
    @CsvSource({
        "INET,  127.0.0.1, true,  false, false",
        "INET,  127.0.0.2, false, true,  false",
        "INET,  0.0.0.0,   true,  true,  false",
        "INET6, 127.0.0.1, true,  false, false",
        "INET6, ::1,       false, false, true",
        "INET6, ::,        true,  true,  true"
    })
    void findsTheAddressesThatAListenerServes(
            StandardProtocolFamily family, String bound, boolean first, boolean second, boolean ipv6)
            throws IOException {
        assumeTrue(family == StandardProtocolFamily.INET
                || NetworkInterface.getByInetAddress(GoAddress.of("::1")) != null);
        table.refresh();
        ServerSocketChannel listener = listen(family, at(bound));

        assertThat(table.refresh()).isTrue();
        assertThat(List.of(at("127.0.0.1"), at("127.0.0.2"), at("::1")))
                .extracting(table::serves)
                .containsExactly(first, second, ipv6);

        listener.close();
        assertThat(table.refresh()).isTrue();
        assertThat(List.of(at("127.0.0.1"), at("127.0.0.2"), at("::1"))).noneMatch(table::serves);
    }

    @Test
    void portHasAListenerUntilTheLastOneClosesAndConnectionsDoNotCount() throws IOException {
        ServerSocketChannel old = listen(StandardProtocolFamily.INET, at("127.0.0.1"));
        try (SocketChannel _ = SocketChannel.open(at("127.0.0.1"));
                SocketChannel _ = old.accept()) {
            ServerSocketChannel replacement = listen(StandardProtocolFamily.INET, at("127.0.0.1"));
            old.close();
            table.refresh();
            assertThat(table.serves(at("127.0.0.1"))).isTrue();

            replacement.close();
            table.refresh();
            assertThat(table.serves(at("127.0.0.1"))).isFalse();
        }
    }

    @Test
    void readsAListThatSpansSeveralDatagrams() throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (int count = 0; count < 500; count++) {
            ServerSocketChannel listener =
                    listen(StandardProtocolFamily.INET, new InetSocketAddress(GoAddress.of("127.0.0.3"), 0));
            addresses.add((InetSocketAddress) listener.getLocalAddress());
        }

        // Other programs on this machine can change the list while it is being read.
        await().until(() -> !table.refresh() && addresses.stream().allMatch(table::serves));
        assertThat(table.size()).isGreaterThanOrEqualTo(500);
    }

    @Test
    void keepsUdpApartFromTcp() throws IOException {
        try (SockDiag udp = new SockDiag(SockDiag.Protocol.UDP)) {
            try (DatagramChannel _ = DatagramChannel.open().bind(at("127.0.0.1"))) {
                udp.refresh();
                table.refresh();
                assertThat(udp.serves(at("127.0.0.1"))).isTrue();
                assertThat(table.serves(at("127.0.0.1"))).isFalse();
            }
            udp.refresh();
            assertThat(udp.serves(at("127.0.0.1"))).isFalse();
        }
    }
}

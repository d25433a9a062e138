package dev.praetor.rpc.client;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class PlaintextProbeTest {
    @Test
    void doesNotTakeAConnectionLimitForVerifyIncoming() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket port = new ServerSocket(0, 1, loopback)) {
            Future<Boolean> rejection = executor.submit(() -> reject(port));
            var address = new InetSocketAddress(loopback, port.getLocalPort());

            assertThatIOException()
                    .isThrownBy(() -> PlaintextProbe.isAccepted(loopback, address, Duration.ofMinutes(1)))
                    .withMessageContaining("rpc_max_conns_per_client");
            rejection.get();
        }
    }

    private static boolean reject(ServerSocket port) throws IOException {
        port.accept().close();
        return true;
    }
}

package dev.praetor.interop.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.grpc.PraetorResolver;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.NettyChannelBuilder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Checks that a closed channel stops querying the agent. */
final class ClientGrpcShutdownTest {

    private static final int TIMEOUT_MILLIS = 60_000;

    private static final String INSTANCE = "[{\"Service\": {\"ID\": \"a\", \"Address\": \"127.0.0.1\", \"Port\": 1}}]";

    private static BufferedReader reader(Socket connection) throws IOException {
        connection.setSoTimeout(TIMEOUT_MILLIS);
        return new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
    }

    /** Reads the request line and headers, and returns the request line. */
    private static String request(BufferedReader connection) throws IOException {
        String first = connection.readLine();
        while (!connection.readLine().isEmpty()) {
            // Skip the headers.
        }
        return first;
    }

    @Test
    void closedChannelEndsTheBlockingQueryOfItsService() throws IOException {
        try (ServerSocket agent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                PraetorClient client = PraetorClient.builder()
                        .addresses("127.0.0.1:" + agent.getLocalPort())
                        .build()) {
            agent.setSoTimeout(TIMEOUT_MILLIS);
            PraetorResolver resolver = new PraetorResolver(client);
            NameResolverRegistry.getDefaultRegistry().register(resolver);
            ManagedChannel channel = NettyChannelBuilder.forTarget(
                            "praetor:///orders", InsecureChannelCredentials.create())
                    .build();
            channel.getState(true);
            try (Socket plain = agent.accept()) {
                assertThat(request(reader(plain))).startsWith("GET /v1/health/service/orders");
                plain.getOutputStream()
                        .write(("HTTP/1.1 200 OK\r\nX-Consul-Index: 7\r\nConnection: close\r\n" + "Content-Length: "
                                        + INSTANCE.length() + "\r\n\r\n" + INSTANCE)
                                .getBytes(StandardCharsets.US_ASCII));
            }
            try (Socket blocking = agent.accept()) {
                BufferedReader reader = reader(blocking);
                assertThat(request(reader)).contains("index=7");
                channel.shutdownNow();
                assertThat(reader.read()).isEqualTo(-1);
            } finally {
                channel.shutdownNow();
                NameResolverRegistry.getDefaultRegistry().deregister(resolver);
            }
        }
    }
}

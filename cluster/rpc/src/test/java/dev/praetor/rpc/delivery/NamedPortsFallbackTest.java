package dev.praetor.rpc.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.catalog.ServicePort;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class NamedPortsFallbackTest {
    private static final RegisterRequest REQUEST = new RegisterRequestBuilder()
            .node("n")
            .service(new NodeServiceBuilder()
                    .service("web")
                    .ports(List.of(new ServicePort("http", 8080, true)))
                    .build())
            .build();

    /** Rejects every registration that has a {@code Port}, and records the ports that it was sent. */
    private record Server(String error, List<Object> ports) implements CallClient {
        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            assertThat(MsgpackReader.decode(body, RegisterRequestCodec.INSTANCE))
                    .isEqualTo(REQUEST);
            Map<?, ?> request = (Map<?, ?>) Objects.requireNonNull(new MsgpackReader(body).any());
            Object port =
                    Objects.requireNonNull(((Map<?, ?>) Objects.requireNonNull(request.get("Service"))).get("Port"));
            ports.add(port);
            return port.equals(0L) ? Reply.of(new byte[] {(byte) 0x80}) : Reply.failed(new RemoteException(error));
        }

        @Override
        public void close() {}
    }

    private static List<Object> portsSent(String error) {
        Server server = new Server(error, new ArrayList<>());
        new PeerClient(server)
                .call(
                        new ServerAddress("dc1", "c1", new InetSocketAddress(0), false),
                        CatalogMethods.REGISTER,
                        REQUEST,
                        Duration.ofSeconds(1))
                .whenDone(_ -> {});
        return server.ports();
    }

    @Test
    void omitsThePortOnlyForAServerThatRejectsIt() {
        assertThat(portsSent("1 error occurred:\n\t* Cannot set both Port and Ports\n\n"))
                .containsExactly(8080L, 0L);
        assertThat(portsSent("No cluster leader")).containsExactly(8080L);
    }
}

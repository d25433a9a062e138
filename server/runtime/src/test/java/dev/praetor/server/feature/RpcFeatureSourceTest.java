package dev.praetor.server.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.model.feature.SupportedFeaturesCodec;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.TestServer;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.route.PeerCalls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RpcFeatureSourceTest {

    private record FixedResponse(Reply<byte[]> response) implements CallClient {

        @Override
        public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
            return response;
        }

        @Override
        public void close() {}
    }

    private static Outcome<Set<String>> fetch(String id, Reply<byte[]> response) {
        ServerAddress address = new ServerAddress("dc1", "s1", new InetSocketAddress("127.0.0.1", 8300), false);
        List<Outcome<Set<String>>> outcome = new ArrayList<>();
        ServerLinks links = new ServerLinks(
                new FixedResponse(response),
                _ -> {
                    throw CallFailedException.unconnected("snapshot connections are not supported in this test", null);
                },
                _ -> address,
                null);
        try (TestServer server = new TestServer()) {
            new RpcFeatureSource(new PeerCalls(server.node.consensus(), links))
                    .fetch(id)
                    .whenDone(outcome::add);
        }
        return outcome.getFirst();
    }

    @Test
    void errorsAreNotAReport() {
        assertThat(fetch("a", Reply.failed(new RemoteException("rate limit exceeded"))))
                .isInstanceOf(Outcome.Failure.class);
        assertThat(fetch("a", Reply.failed(CallFailedException.unconnected("connection refused", null))))
                .isInstanceOf(Outcome.Failure.class);
    }

    @Test
    void ignoresAnotherServerAtTheSameAddress() {
        byte[] body =
                MsgpackWriter.encode(new SupportedFeatures("a", List.of("widgets")), SupportedFeaturesCodec.INSTANCE);
        assertThat(fetch("a", Reply.of(body))).isEqualTo(new Outcome.Success<>(Set.of("widgets")));
        assertThat(fetch("b", Reply.of(body))).isInstanceOf(Outcome.Failure.class);
    }
}

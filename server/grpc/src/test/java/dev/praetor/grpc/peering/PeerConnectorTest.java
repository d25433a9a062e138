package dev.praetor.grpc.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.server.join.NodeCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerConnectorTest {

    @Test
    void allowsMoreTimeAfterAHandshakeTimesOut() throws IOException {
        String ca = NodeCertificates.newAuthority("dc2", "consul", Duration.ofHours(1), Instant.now())
                .certificate();
        Peering peering = new PeeringBuilder()
                .peerCaPems(List.of(ca))
                .peerServerName("server.dc2.consul")
                .build();
        PeerConnector connector = new PeerConnector(new ManualTimers(new ManualClock()), Duration.ofMillis(20));
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
            for (String timeout : List.of("20ms", "80ms")) {
                CompletableFuture<Outcome<PeerConnector.Connection>> outcome = new CompletableFuture<>();
                connector.connect(peering, "127.0.0.1:" + silent.getLocalPort()).whenDone(outcome::complete);

                assertThat(((Outcome.Failure<?>) outcome.join()).cause())
                        .hasMessage("handshake timed out after " + timeout);
            }
        } finally {
            connector.close();
        }
    }
}

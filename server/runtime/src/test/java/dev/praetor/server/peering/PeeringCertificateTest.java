package dev.praetor.server.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.pki.Certificate;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.server.TestServer;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PeeringCertificateTest {

    private static Instant validFrom(TestServer server) {
        server.call(
                PeeringMethods.GENERATE_TOKEN, new PeeringRequest("", "other", "", null, null, TestServer.NO_TOKEN));
        return Certificate.parse(server.node.peering().leader().certificate().certPem())
                .notBefore();
    }

    @Test
    void replacesACertificateThatWasIssuedWhileTheClockWasAhead() {
        try (TestServer server = new TestServer()) {
            Instant now = Instant.ofEpochMilli(server.clock.wallMillis());
            server.clock.stepWall(Duration.ofDays(60));
            assertThat(validFrom(server)).isAfter(now);
            server.clock.stepWall(Duration.ofDays(-60));
            server.advance(Duration.ofSeconds(1));
            assertThat(validFrom(server)).isBefore(now);
        }
    }
}

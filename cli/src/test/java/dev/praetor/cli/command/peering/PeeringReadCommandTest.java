package dev.praetor.cli.command.peering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import org.junit.jupiter.api.Test;

class PeeringReadCommandTest {

    @Test
    void printsServerAddressesAsConsulDoes() {
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("GET /v1/peering/a", "{\"PeerServerAddresses\": [\"h:1\", \"h:2\"]}");
            assertThat(agent.run("peering", "read", "-name=a").out())
                    .contains("0\nPeer Server Addresses:\n    h:1    h:2\nImported Services: 0\n");
        }
    }
}

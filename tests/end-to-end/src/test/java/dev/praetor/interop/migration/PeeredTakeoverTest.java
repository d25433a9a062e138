package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Either side of a busy peering between two Consul clusters is taken over. */
@Tag("consul")
@Timeout(600)
final class PeeredTakeoverTest {
    @TempDir
    private Path directory;

    @Test
    void takesOverTheAcceptor() throws Exception {
        takeOver(true);
    }

    @Test
    void takesOverTheDialer() throws Exception {
        takeOver(false);
    }

    @Test
    void refusesPeeringThroughMeshGateways() {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            datacenter
                    .startConsul(1)
                    .getFirst()
                    .put("/v1/config", "{\"Kind\": \"mesh\", \"Peering\": {\"PeerThroughMeshGateways\": true}}");
            datacenter.startStandbys(1);
            datacenter.assertRefused("PeerThroughMeshGateways");
        }
    }

    private void takeOver(boolean acceptor) throws Exception {
        try (MigratingDatacenter moved = new MigratingDatacenter(directory);
                MigratingDatacenter other = new MigratingDatacenter(directory, "dc2", "");
                Probes probes = new Probes()) {
            moved.startConsul(1);
            Machine peer = other.startConsul(1).getFirst();
            Machine client = moved.startClient();
            BusyPeering peering = new BusyPeering(acceptor ? client : peer, acceptor ? peer : client, probes);
            Machine standby = moved.startStandbys(1).getFirst();

            // With one Consul server, a dialing peer is left with only the standby's address.
            assertThat(standby.run("migrate", "run", "-force", "-settings-checked", "-max-pause=1ms")
                            .output())
                    .contains("exceeded -max-pause");
            peering.verify("failed");
            moved.checkEachStage((stage, _) -> peering.verify(stage));
        }
    }
}

package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Either side of a peering between two Consul clusters is taken over. */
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
                MigratingDatacenter other = new MigratingDatacenter(directory, "dc2", "")) {
            Machine consul = moved.startConsul(1).getFirst();
            Machine peer = other.startConsul(1).getFirst();
            establish(acceptor ? consul : peer, acceptor ? peer : consul);
            assertPeered("before", consul, peer);
            moved.startStandbys(1);
            Machine client = moved.startClient();
            moved.checkEachStage((stage, _) -> assertPeered(stage, client, peer));
        }
    }

    private static void establish(Machine acceptor, Machine dialer) {
        eventually(() -> {
            String token = Machine.field(
                    acceptor.call("POST", "/v1/peering/token", "{\"PeerName\": \"other\"}"), "PeeringToken");
            dialer.call(
                    "POST", "/v1/peering/establish", "{\"PeerName\": \"other\", \"PeeringToken\": \"" + token + "\"}");
        });
        for (Machine side : List.of(acceptor, dialer)) {
            side.put("/v1/config", """
                {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "db", "Consumers": [{"Peer": "other"}]}]}\
                """);
        }
    }

    private static void assertPeered(String stage, Machine first, Machine second) {
        String imported = "/v1/health/service/db?peer=other";
        for (Machine side : List.of(first, second)) {
            if (!stage.equals("before")) {
                assertThat(side.get(imported))
                        .as("earlier imports at stage " + stage)
                        .contains("node-before");
            }
            side.put("/v1/catalog/register", """
                {"Node": "node-%s", "Address": "127.0.0.9", "Service": {"Service": "db"}}\
                """.formatted(stage));
        }
        for (Machine side : List.of(first, second)) {
            eventually(() -> {
                assertThat(side.get(imported).contains("node-" + stage))
                        .as("%s imports at stage %s", side.name(), stage)
                        .isTrue();
                assertThat(side.get("/v1/peering/other")).as(stage).contains("ACTIVE");
            });
        }
    }
}

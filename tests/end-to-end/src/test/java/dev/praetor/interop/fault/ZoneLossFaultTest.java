package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.cluster.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs six servers in three zones and a read replica, and loses the leader's zone and then the next leader. */
@Tag("slow")
@Tag("soak")
final class ZoneLossFaultTest {
    private static final int REPLICA = 7;

    private static final String EXPECTED = """
        tolerance 1, optimistic 4
        z1: tolerance 1, 1 voter, [zone-standby zone-voter]
        z2: tolerance 1, 1 voter, [zone-standby zone-voter]
        z3: tolerance 1, 1 voter, [zone-standby zone-voter]
        s7: read-replica true non-voter z4
        """;

    @TempDir
    private Path directory;

    @Test
    void acceptsWritesAfterLosingAZoneAndThenAVoter() throws IOException {
        Profile.require("fault");
        Path client = buildGoClient();
        try (Cluster cluster =
                Cluster.start(Layout.of(REPLICA, false, 0, false), directory, ZoneLossFaultTest::flags)) {
            Operator operator = new Operator(cluster);
            ServerProcess replica = cluster.servers().getLast();
            Operator.eventually(() -> {
                assertThat(operator.voters(replica))
                        .map(ZoneLossFaultTest::zone)
                        .containsExactly(1, 2, 3);
                assertThat(decodedBy(client, replica)).isEqualTo(EXPECTED);
            });
            assertThat(operator.put(replica, "/v1/kv/zones/before", "").ok()).isTrue();

            int lostZone = zone(cluster.leader().orElseThrow().name());
            cluster.servers().get(2 * lostZone - 2).kill();
            cluster.servers().get(2 * lostZone - 1).kill();
            Operator.eventually(() -> assertThat(
                            operator.put(replica, "/v1/kv/zones/first", "").ok())
                    .isTrue());
            Operator.eventually(() -> assertThat(operator.voters(replica))
                    .map(ZoneLossFaultTest::zone)
                    .hasSize(3)
                    .doesNotContain(lostZone, zone(replica.name())));
            // The demotion is committed once a later write is.
            Operator.eventually(() -> assertThat(
                            operator.put(replica, "/v1/kv/zones/second", "").ok())
                    .isTrue());

            cluster.leader().orElseThrow().kill();
            Operator.eventually(() -> assertThat(
                            operator.put(replica, "/v1/kv/zones/third", "").ok())
                    .isTrue());
            Operator.eventually(() -> assertThat(
                            operator.get(replica, "/v1/kv/zones/?keys&stale").body())
                    .contains("before", "first", "second", "third"));
            cluster.requireEqualReplicas();
        }
    }

    private static int zone(String server) {
        return (Integer.parseInt(server.substring(1)) + 1) / 2;
    }

    private static List<String> flags(int number, List<String> addresses) {
        return List.of(
                "-retry-join=" + addresses.getFirst(),
                "-retry-interval=1s",
                number == 1 ? "-bootstrap" : "-read-replica=" + (number == REPLICA),
                "-node-meta=zone:z" + zone("s" + number),
                "-hcl=autopilot { redundancy_zone_tag = \"zone\", last_contact_threshold = \"2s\" }");
    }

    /** With an empty build cache, this can take longer than the test waits for the cluster. */
    private Path buildGoClient() throws IOException {
        ExternalProgram.require("go");
        Path module = Files.createDirectory(directory.resolve("go"));
        ExternalProgram.copy("go-autopilot", module);
        ExternalProgram.run(module, Map.of(), "go", "build", "-o", "state", ".");
        return module.resolve("state");
    }

    private String decodedBy(Path client, ServerProcess server) {
        return ExternalProgram.run(
                directory,
                Map.of("CONSUL_HTTP_ADDR", server.address() + ":" + ((InetSocketAddress) server.http()).getPort()),
                client.toString());
    }
}

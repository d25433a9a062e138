package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.LoadedDatacenter.API;
import static dev.praetor.interop.migration.LoadedDatacenter.LONG_PAUSE;
import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static dev.praetor.interop.migration.MigratingDatacenter.leaderOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves a datacenter of three real Consul servers, with ACLs and TLS, to three Praetor servers and back. */
@Tag("consul")
final class RoundTripTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"CONSUL_BINARY", "OLD_CONSUL_BINARY", "NEW_CONSUL_BINARY"})
    void keepsEverythingUnderTrafficOfEveryKind(String binary) throws Exception {
        RealConsul release = RealConsul.require(binary);
        try (MigratingDatacenter other =
                        new MigratingDatacenter(release, directory, "dc2", "performance { raft_multiplier = 1 }");
                LoadedDatacenter datacenter = new LoadedDatacenter(release, directory, "");
                Applications applications = new Applications(directory);
                Machine client = datacenter.startClient("limits { http_max_conns_per_client = 2000 }");
                HealthStreams streams = new HealthStreams(client, 1000);
                Probes probes = new Probes(Duration.ofMillis(700));
                MeshGateway gateway = new MeshGateway(client, applications, probes)) {
            ReadableState state = new ReadableState(client, SampleData.write(client));
            BusyPeering peering = new BusyPeering(client, other.startConsul(1).getFirst(), probes);
            Contenders contenders = new Contenders(client, datacenter.praetor.getFirst(), probes);
            for (Machine agent : List.of(client, datacenter.praetor.getFirst())) {
                ThrowingRunnable lookUp =
                        () -> assertThat(agent.resolve("web.service.consul")).containsExactly("127.0.0.9");
                eventually(lookUp);
                probes.add("DNS on " + agent.name(), lookUp);
            }
            Consumer<String> verify = stage -> {
                streams.verify(stage);
                gateway.verify(stage);
                peering.verify(stage);
                probes.verify(stage);
                contenders.verify(stage);
            };

            state.assertUnchangedBy(() -> {
                datacenter.move("run");
                peering.verify("active");
            });
            verify.accept("active");

            // From here on, the client agent's streams are certain to use Praetor's servers.
            datacenter.retireConsul();
            verify.accept("retired");

            datacenter.consul.forEach(Machine::start);
            datacenter.awaitReady();
            for (Machine server : datacenter.consul) {
                // Its anti-entropy would otherwise change the catalog between the two readings.
                eventually(() -> assertThat(client.get("/v1/catalog/node/" + server.name()))
                        .contains("lan_ipv4"));
            }
            state.assertUnchangedBy(() -> {
                datacenter.move("back");
                peering.verify("back");
            });
            verify.accept("back");
        }
    }

    @Test
    void keepsEveryWriteThroughRefusalsRestartsAndRepeatedTrips() {
        try (LoadedDatacenter datacenter = new LoadedDatacenter(directory, "")) {
            Machine server = datacenter.praetor.getFirst();
            String session = Machine.field(server.put("/v1/session/create", "{\"TTL\": \"3600s\"}"), "ID");
            assertThat(server.put("/v1/kv/lock?acquire=" + session, "")).contains("true");

            for (String direction : List.of("run", "back")) {
                staysPutIfThePauseIsTooShort(datacenter, direction);
                survivesADisconnect(datacenter, direction);
            }
            goesBackToAMajorityOfRetiredServers(datacenter);
            for (String direction : List.of("run", "back")) {
                datacenter.awaitReady();
                datacenter.move(direction);
                assertThat(Machine.field(datacenter.status(), "Method"))
                        .as(datacenter::status)
                        .isEqualTo(direction.equals("run") ? "log" : "");
                assertThat(server.put(API + "/" + direction, ""))
                        .as("a repeated request")
                        .contains(datacenter.phase());
            }
            datacenter.restartConsul();

            server.put("/v1/session/renew/" + session, "");
            assertThat(server.get("/v1/kv/lock")).contains(session);
        }
    }

    private static void staysPutIfThePauseIsTooShort(LoadedDatacenter datacenter, String direction) {
        datacenter.awaitReady();
        String phase = datacenter.phase();
        Machine leader = leaderOf(datacenter.praetor);
        String path = API + "/" + direction;
        assertRejected(leader.send("PUT", path, "{\"MaxPause\": \"1ms\"}"), "two thirds of -max-pause");
        assertRejected(leader.send("PUT", path, "{\"MaxPause\": \"1ms\", \"Force\": true}"), "exceeded -max-pause");
        datacenter.verify();
        assertThat(datacenter.phase()).isEqualTo(phase);
    }

    private static void survivesADisconnect(LoadedDatacenter datacenter, String direction) {
        datacenter.awaitReady();
        String phase = datacenter.phase();
        datacenter.startUntil(direction, "check").cancel(true);
        datacenter.verify();
        assertThat(datacenter.phase()).isNotEqualTo(phase);
    }

    private static void goesBackToAMajorityOfRetiredServers(LoadedDatacenter datacenter) {
        datacenter.awaitReady();
        datacenter.move("run");
        datacenter.retireConsul();
        datacenter.verify();

        Machine leader = leaderOf(datacenter.praetor);
        leader.put("/v1/kv/missed", "value");
        Machine first = datacenter.consul.getFirst().start();
        eventually(() -> assertThat(datacenter.status()).contains("\"Following\":true"));
        assertThat(first.get("/v1/kv/missed?stale&raw")).isEqualTo("value");
        assertRejected(leader.send("PUT", API + "/back", LONG_PAUSE), "a majority of Consul's 3 servers");

        datacenter.consul.get(1).start();
        datacenter.verify();
        datacenter.move("back");

        datacenter.consul.get(2).start();
        datacenter.awaitReady();
        datacenter.verify();
    }

    private static void assertRejected(HttpResponse<String> response, String reason) {
        assertThat(response.body()).contains(reason);
        assertThat(response.statusCode()).isEqualTo(409);
    }
}

package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.LoadedDatacenter.API;
import static dev.praetor.interop.migration.LoadedDatacenter.LONG_PAUSE;
import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static dev.praetor.interop.migration.MigratingDatacenter.leaderOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a datacenter of real Consul servers to Praetor and back, under writes. */
@Tag("consul")
final class RoundTripTest {

    @TempDir
    Path directory;

    @Test
    void keepsEveryWriteAndLockWithTheWalStore() {
        roundTripsAndRestart("wal");
    }

    @Test
    void keepsEveryWriteAndLockWithBoltDb() {
        roundTripsAndRestart("boltdb");
    }

    private void roundTripsAndRestart(String backend) {
        try (LoadedDatacenter datacenter =
                new LoadedDatacenter(directory, "raft_logstore { backend = \"" + backend + "\" }")) {
            Machine server = datacenter.praetor.getFirst();
            String session = Machine.field(server.put("/v1/session/create", "{\"TTL\": \"600s\"}"), "ID");
            assertThat(server.put("/v1/kv/lock?acquire=" + session, "")).contains("true");

            for (String direction : List.of("run", "back", "run", "back", "run", "back")) {
                datacenter.awaitReady();
                datacenter.move(direction);
                assertThat(Machine.field(datacenter.status(), "Method"))
                        .as(datacenter::status)
                        .isEqualTo(direction.equals("run") ? "log" : "");
                assertThat(server.put(API + "/" + direction, ""))
                        .as("a repeated request")
                        .contains(datacenter.phase());
                server.put("/v1/session/renew/" + session, "");
                assertThat(server.get("/v1/kv/lock")).contains(session);
            }

            datacenter.consul.forEach(Machine::kill);
            datacenter.consul.forEach(Machine::start);
            datacenter.verify();
            assertThat(datacenter.consul).allMatch(Machine::isRunning);
        }
    }

    @Test
    void goesBackToAMajorityOfRetiredServers() {
        try (LoadedDatacenter datacenter = new LoadedDatacenter(directory, "")) {
            datacenter.awaitReady();
            datacenter.move("run");
            datacenter.consul.forEach(Machine::leave);
            datacenter.consul.forEach(server -> server.configure(MigratingDatacenter.join(datacenter.praetor)));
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
            datacenter.awaitReady();
            datacenter.move("run");
        }
    }

    @Test
    void staysPutIfThePauseIsTooShortAndSurvivesADisconnect() {
        try (LoadedDatacenter datacenter = new LoadedDatacenter(directory, "")) {
            for (String direction : List.of("run", "back")) {
                datacenter.awaitReady();
                String phase = datacenter.phase();
                Machine leader = leaderOf(datacenter.praetor);
                String path = API + "/" + direction;
                assertRejected(leader.send("PUT", path, "{\"MaxPause\": \"1ms\"}"), "two thirds of -max-pause");
                assertRejected(
                        leader.send("PUT", path, "{\"MaxPause\": \"1ms\", \"Force\": true}"), "exceeded -max-pause");
                datacenter.verify();
                assertThat(datacenter.phase()).isEqualTo(phase);

                datacenter.awaitReady();
                datacenter.startUntil(direction, "check").cancel(true);
                datacenter.verify();
                assertThat(datacenter.phase()).isNotEqualTo(phase);
            }
        }
    }

    private static void assertRejected(HttpResponse<String> response, String reason) {
        assertThat(response.body()).contains(reason);
        assertThat(response.statusCode()).isEqualTo(409);
    }
}

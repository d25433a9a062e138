package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The server changes of the Helm migration: the old servers return as Praetor, and the standbys leave. */
@Tag("consul")
final class TemporaryStandbysTest {

    @Test
    void ordinaryServersReplaceTheStandbys(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            List<Machine> consul = datacenter.startConsul(3);
            Machine client = datacenter.startClient();
            List<Machine> standbys = datacenter.startStandbys(3);
            try (KeyWriters writers = new KeyWriters(List.of(client))) {
                datacenter.migrate("run");
                for (Machine old : consul) {
                    old.leave();
                    standbys.getFirst().put("/v1/agent/force-leave/" + old.name() + "?prune", "");
                }

                datacenter.replaceConsulServers();
                int voters = 6;
                for (Machine standby : standbys) {
                    awaitVoters(client, voters--);
                    standby.leave();
                }

                awaitVoters(client, 3);
                writers.verify(List.of(client));
            }
        }
    }

    private static void awaitVoters(Machine agent, int count) {
        eventually(() -> assertThat(agent.get("/v1/operator/raft/configuration").split("\"Voter\":true", -1))
                .hasSize(count + 1));
    }
}

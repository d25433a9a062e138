package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.leaderOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills either cluster's leader at every step of a migration. The signal follows the step's log line, so it may arrive
 * just after a short step; {@code MigrationSimulationTest} covers the exact moments.
 * {@code -Dpraetor.migration.steps=REGEX} selects steps.
 */
@Tag("consul")
final class LeaderFailureTest {
    private static final List<String> RUN =
            List.of("rehearse", "prove", "hold", "fence", "cut", "tail", "seal", "activate");
    private static final List<String> BACK = List.of("rehearse", "hold", "copy", "unseal", "elect");
    private static final String SELECTED = System.getProperty("praetor.migration.steps", ".*");
    private static final String FAST_ELECTIONS = "performance { raft_multiplier = 3 }";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void praetorLeaderDiesDuringRun() {
        killAtEachStep("run", RUN, datacenter -> expendableLeader(datacenter.praetor));
    }

    @Test
    void praetorLeaderDiesDuringBack() {
        killAtEachStep("back", BACK, datacenter -> expendableLeader(datacenter.praetor));
    }

    @Test
    void consulLeaderDiesDuringRun() {
        killAtEachStep("run", RUN, datacenter -> expendableLeader(datacenter.consul));
    }

    /** Consul has no leader yet, so this kills the server that is asked to become it. */
    @Test
    void consulCandidateDiesDuringBack() {
        killAtEachStep("back", BACK, datacenter -> datacenter.consul.getFirst());
    }

    @Test
    void deposedPraetorLeaderResumes() {
        try (LoadedDatacenter datacenter = new LoadedDatacenter(directory, FAST_ELECTIONS)) {
            for (String direction : List.of("run", "back")) {
                for (String step : direction.equals("run") ? List.of("tail", "seal") : List.of("copy", "unseal")) {
                    datacenter.prepare(direction);
                    Machine leader = expendableLeader(datacenter.praetor);
                    var _ = datacenter.startUntil(direction, step);
                    leader.signal("STOP");
                    Machine successor = leaderOf(datacenter.praetor.stream()
                            .filter(server -> !server.equals(leader))
                            .toList());
                    MigratingDatacenter.eventually(() -> successor.put("/v1/kv/recovered", ""));
                    leader.signal("CONT");
                    datacenter.verify();
                }
            }
        }
    }

    /**
     * Returns the leader once the other servers can elect a successor. Autopilot removes a server that is slow to
     * restart, and that server has no vote until it is promoted again.
     */
    private static Machine expendableLeader(List<Machine> servers) {
        for (Machine server : servers) {
            MigratingDatacenter.eventually(() -> {
                String peers = Machine.field(server.get("/v1/agent/self"), "latest_configuration");
                assertThat(peers.split("Suffrage:Voter", -1)).as(peers).hasSize(servers.size() + 1);
            });
        }
        return leaderOf(servers);
    }

    private void killAtEachStep(String direction, List<String> steps, Function<LoadedDatacenter, Machine> choose) {
        try (LoadedDatacenter datacenter = new LoadedDatacenter(directory, FAST_ELECTIONS)) {
            for (String step :
                    steps.stream().filter(each -> each.matches(SELECTED)).toList()) {
                datacenter.prepare(direction);
                Machine victim = choose.apply(datacenter);
                var _ = datacenter.startUntil(direction, step);
                victim.kill();
                datacenter.verify();
                victim.start();
                datacenter.verify();
                assertThat(victim.isRunning()).as(victim::log).isTrue();
            }
            // The last interrupted move may have finished, and repeating it would only return its result.
            datacenter.prepare(direction);
            datacenter.move(direction);
        }
    }
}

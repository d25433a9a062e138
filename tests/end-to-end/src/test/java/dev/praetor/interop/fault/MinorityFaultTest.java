package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects one-way faults and freezes into an idle cluster. Under a workload, a follower that is cut off falls behind at
 * once and cannot win an election, which hides the bugs that let it depose the leader.
 */
@LongRun
@Tag("slow")
@Tag("soak")
final class MinorityFaultTest {

    @TempDir
    private Path directory;

    @Test
    void idleClusterStaysAvailableAndKeepsAHealthyLeader() throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        FaultContext context = new FaultContext(new SplittableRandom(Seed.VALUE), System.err::println);
        try (Cluster cluster = Cluster.start(Layout.of(3, true, 0, false), directory)) {
            List<String> faults = Nemeses.names().stream()
                    .filter(name -> name.startsWith("minority "))
                    .toList();
            assertThat(faults).hasSize(6);
            for (String fault : faults) {
                FaultRun.inject(Nemeses.named(fault), cluster, context);
            }
            // The unreachable follower's campaign races with the leader's timers, so one attempt shows little.
            for (int round = 0; round < Seed.rounds(5, 30); round++) {
                FaultRun.inject(Nemeses.named("minority follower inbound"), cluster, context);
            }
            cluster.requireEqualReplicas(cluster.servers());
        }
    }
}

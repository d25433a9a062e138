package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.fault.cluster.Cluster;
import dev.praetor.interop.fault.cluster.Layout;
import dev.praetor.interop.fault.nemesis.FaultContext;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.nemesis.Nemesis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
final class MinorityFaultTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    @Test
    void idleClusterStaysAvailableAndKeepsAHealthyLeader() throws IOException {
        Profile.require("fault");
        Settings.require(Cluster.networkUnavailableReason());
        FaultContext context = new FaultContext(new SplittableRandom(Seed.VALUE), System.err::println);
        try (Cluster cluster = Cluster.start(Layout.of(3, true, 0, false), directory)) {
            List<Nemesis> kinds = Nemeses.applicableTo(cluster).stream()
                    .filter(nemesis -> nemesis.name().startsWith("minority "))
                    .toList();
            assertThat(kinds).hasSize(6);
            for (Nemesis nemesis : kinds) {
                inject(nemesis, cluster, context);
            }
            // The unreachable follower's campaign races with the leader's timers, so one attempt shows little.
            Nemesis unreachable = kinds.stream()
                    .filter(nemesis -> nemesis.name().equals("minority follower inbound"))
                    .findFirst()
                    .orElseThrow();
            long end = System.nanoTime() + Settings.time(0.1).toNanos();
            while (System.nanoTime() - end < 0) {
                inject(unreachable, cluster, context);
            }
        }
    }

    private static void inject(Nemesis nemesis, Cluster cluster, FaultContext context) throws IOException {
        nemesis.inject(cluster, context);
        cluster.awaitWritable(LIMIT);
        cluster.awaitVoters(LIMIT);
    }
}
